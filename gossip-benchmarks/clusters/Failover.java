import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Polling;
import io.gossip.benchmarks.common.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Times changes in the west, and then kills and freezes the eastern instances, which Gossip's and Consul's callers share. */
public final class Failover {

    private static final int INSTANCES = 2;
    private static final int CHANGES = 30;
    private static final int CALLS_PER_SECOND = 45;
    private static final List<String> CALLERS = List.of("gossip", "tuned", "default");

    /** One caller's figures for one kind of fault. */
    private static final class Row {
        final Samples gets = new Samples();
        final Samples posts = new Samples();
        final Samples lateGets = new Samples();
        final Samples lastFailure = new Samples();
        final Samples firstRemote = new Samples();
        final Samples back = new Samples();
        final Samples failedOnReturn = new Samples();
        final Samples remoteMillis = new Samples();
    }

    private final Random random = new Random();
    private final Map<String, Row> rows = new TreeMap<>();
    private final List<Child> local = new ArrayList<>();
    private Child gossip;
    private Child consul;

    /** The argument is the number of tries. */
    public static void main(String[] args) throws Exception {
        Failover run = new Failover();
        run.start();
        run.changes();
        run.faults(Integer.parseInt(args[0]));
        System.exit(0);
    }

    private void start() throws Exception {
        Side.link();
        for (int i = 0; i < 2; i++) {
            Side.WEST.agent(i, false, List.of());
            Side.EAST.agent(i, false, Side.imports("west", "billing,search", "10.0.2.1:7990", "10.0.2.1:7991"));
        }
        for (int i = 0; i < INSTANCES; i++) {
            Side.WEST.instance(i);
            local.add(Side.EAST.instance(i));
        }
        PreparedQueries.startConsul(INSTANCES);
        gossip = Side.EAST.java("gossip-callers", Callers.class, List.of());
        for (int i = 0; i < 5; i++) {
            List<String> options = Side.EAST.options(7960 + i, List.of("--gossip.loadbalancer.fallbacks.billing=billing-west"));
            gossip.ask("start gossip" + (i == 0 ? "" : i) + " " + String.join(" ", options));
        }
        consul = Side.EAST.java("consul-callers", Callers.class, List.of());
        for (String query : List.of("tuned", "default")) {
            consul.ask("start " + query + " --gossip.enabled=false --spring.cloud.loadbalancer.cache.enabled=false");
        }
        gossip.ask("await billing-west " + INSTANCES);
    }

    private void changes() throws Exception {
        Child search = Side.WEST.java("search", Search.class, List.of());
        Samples[] delays = {new Samples(), new Samples()};
        for (int i = -2; i < 2 * CHANGES; i++) { // the first two load classes
            long changed = Long.parseLong(search.ask(""));
            gossip.ask("await search-west " + (1 - (i & 1)));
            if (i >= 0) {
                delays[i & 1].add(System.currentTimeMillis() - changed);
            }
            Thread.sleep(300 + random.nextInt(500));
        }
        search.process().destroy();
        Samples.print("All callers know of a join after %s, and of a leave after %s%n", delays[0].seconds(), delays[1].seconds());
    }

    private void faults(int tries) throws Exception {
        gossip.ask("call gossip billing " + CALLS_PER_SECOND);
        consul.ask("call tuned tuned " + CALLS_PER_SECOND);
        consul.ask("call default default " + CALLS_PER_SECOND);
        for (int i = 0; i < 2 * tries; i++) {
            fault(i % 2 == 0);
        }
        Samples.print("| | failed GETs | POSTs | GETs that began 50 ms later | last failed call | first remote call |"
                + " back | failed meanwhile | a remote GET |");
        rows.forEach((title, row) -> {
            Samples.print("| %s | %s | %s | %s | %s | %s | %s | %s | %.0f ms |", title, row.gets.count(), row.posts.count(),
                    row.lateGets.count(), row.lastFailure.seconds(), row.firstRemote.seconds(), row.back.seconds(),
                    row.failedOnReturn.count(), row.remoteMillis.quantile(0.5));
        });
        List<String> posts = Files.readAllLines(Path.of(Billing.POSTS));
        Samples.print("%n%,d POSTs ran, %d of them twice", posts.size(), posts.size() - Set.copyOf(posts).size());
    }

    private void fault(boolean kill) throws Exception {
        awaitAllAnsweredBy(Side.EAST);
        Thread.sleep(3_000 + random.nextInt(10_000)); // any phase of the health checks
        long fault = signalLocalInstances(kill ? "KILL" : "STOP");
        Thread.sleep(2_000);
        awaitAllAnsweredBy(Side.WEST);
        Thread.sleep(random.nextInt(5_000));
        long mending = System.currentTimeMillis();
        long mended;
        if (kill) {
            local.set(0, Side.EAST.instance(0));
            mended = System.currentTimeMillis();
            for (int i = 1; i < INSTANCES; i++) {
                local.set(i, Side.EAST.instance(i));
            }
        } else {
            mended = signalLocalInstances("CONT");
        }
        awaitAllAnsweredBy(Side.EAST);
        List<Call> all = calls(fault - 1_000);
        Files.write(Path.of("calls-" + (kill ? "killed-" : "frozen-") + fault + ".txt"), all.stream().map(Call::text).toList());
        for (String caller : CALLERS) {
            List<Call> calls = all.stream().filter(call -> call.caller().equals(caller)).toList();
            List<Call> failed = calls.stream().filter(call -> call.failed() && call.began() < mending).toList();
            Row row = rows.computeIfAbsent((kill ? "killed: " : "frozen: ") + caller, title -> new Row());
            row.gets.add(failed.stream().filter(call -> !call.post()).count());
            row.posts.add(failed.stream().filter(Call::post).count());
            row.lateGets.add(failed.stream().filter(call -> !call.post() && call.began() >= fault + 50).count());
            row.lastFailure.add(Math.max(0, failed.stream().mapToLong(Call::began).max().orElse(fault) - fault));
            row.firstRemote.add(Math.max(0, first(calls, call -> call.answeredBy(Side.WEST)) - fault));
            row.back.add(Math.max(0, first(calls, call -> call.began() > mending && call.answeredBy(Side.EAST)) - mended));
            row.failedOnReturn.add(calls.stream().filter(Call::failed).count() - failed.size());
            calls.stream().filter(call -> !call.post() && call.answeredBy(Side.WEST))
                    .forEach(call -> row.remoteMillis.add(call.micros() / 1e3));
        }
    }

    private static long first(List<Call> calls, Predicate<Call> test) {
        return calls.stream().filter(test).mapToLong(Call::began).min().orElseThrow();
    }

    private void awaitAllAnsweredBy(Side side) throws Exception {
        Polling.require("the " + side + " answers all calls", 500, () -> {
            List<Call> recent = calls(System.currentTimeMillis() - 2_000);
            return recent.stream().allMatch(call -> call.answeredBy(side))
                    && recent.stream().map(Call::caller).distinct().count() == CALLERS.size();
        });
    }

    private List<Call> calls(long since) throws Exception {
        List<Call> calls = new ArrayList<>(Call.since(since, gossip));
        calls.addAll(Call.since(since, consul));
        return calls;
    }

    private long signalLocalInstances(String signal) throws Exception {
        return Processes.signal(signal, local.stream().map(Child::process).toList());
    }
}
