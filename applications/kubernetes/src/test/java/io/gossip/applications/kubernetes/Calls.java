package io.gossip.applications.kubernetes;

import static io.gossip.applications.kubernetes.Namespace.patiently;

import io.gossip.applications.kubernetes.Namespace.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The results of the {@link Load}. */
final class Calls {

    static final String GOSSIP = "gossip";
    static final String CLUSTER_IP = "clusterip";

    /** A call; its text is the name of the pod that answered, or the error. */
    record Call(long began, String via, String method, boolean ok, String text) {}

    /** The calls that began in a period. */
    record Period(long began, List<Call> calls) {

        List<Call> via(String via) {
            return calls.stream().filter(call -> call.via.equals(via)).toList();
        }

        List<Call> failed(String via) {
            return via(via).stream().filter(call -> !call.ok).toList();
        }

        /** The time until the last failed call began. */
        Duration failingFor(String via) {
            return Duration.ofMillis(failed(via).stream()
                    .mapToLong(call -> call.began - began)
                    .max()
                    .orElse(0));
        }

        String row(String situation) {
            return "| " + situation + " | " + via(GOSSIP).size() + " | " + cell(GOSSIP) + " | " + cell(CLUSTER_IP)
                    + " |";
        }

        private String cell(String via) {
            List<Call> failed = failed(via);
            long gets =
                    failed.stream().filter(call -> call.method.equals("GET")).count();
            return failed.isEmpty()
                    ? "0 | –"
                    : String.format(
                            Locale.ROOT,
                            "%d + %d | %.1f s",
                            gets,
                            failed.size() - gets,
                            failingFor(via).toMillis() / 1e3);
        }
    }

    private final Pod caller;
    private final List<Call> all = new ArrayList<>();

    /** Longer than a call can take. */
    private final long timeoutMillis;

    Calls(Pod caller, Duration timeout) {
        this.caller = caller;
        this.timeoutMillis = timeout.toMillis() + 500;
    }

    /** Waits until the calls of the last two seconds have all succeeded, and the starter has spread them over exactly these pods. */
    void awaitAnswersOf(List<Pod> pods) {
        long from = System.currentTimeMillis();
        patiently().until(() -> {
            long since = System.currentTimeMillis() - 2_000;
            Period last = new Period(
                    since, fetch().filter(call -> call.began >= since).toList());
            return since >= from
                    && last.calls.stream().allMatch(Call::ok)
                    && last.via(GOSSIP).stream()
                            .map(Call::text)
                            .distinct()
                            .sorted()
                            .toList()
                            .equals(pods.stream().map(Pod::name).sorted().toList());
        });
    }

    /** Spreads the connections of the ClusterIP evenly, as the starter spreads its calls. */
    void spreadOver(List<Pod> pods) {
        caller.post("/spread/" + pods.size());
    }

    /** The calls that begin while the action runs, and for at least that long. */
    Period during(Duration least, Runnable action) {
        long began = System.currentTimeMillis();
        action.run();
        long end = Math.max(System.currentTimeMillis(), began + least.toMillis());
        patiently().until(() -> fetch().anyMatch(call -> call.began > end + timeoutMillis));
        return new Period(
                began,
                all.stream()
                        .filter(call -> call.began >= began && call.began < end)
                        .toList());
    }

    /** All calls of the caller that have ended. */
    Period sinceTheStart() {
        List<Call> calls = fetch().toList();
        return new Period(calls.get(0).began, calls);
    }

    private Stream<Call> fetch() {
        Objects.requireNonNullElse(caller.get(8080, "/results"), "")
                .lines()
                .map(line -> line.split(" ", 5))
                .forEach(is -> all.add(new Call(Long.parseLong(is[0]), is[1], is[2], is[3].equals("ok"), is[4])));
        return all.stream();
    }
}
