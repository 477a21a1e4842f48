package io.gossip.spring.boot.internal.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceInstance;
import io.gossip.spring.boot.LoggedWarnings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents are named a and b. A request to an agent without an answer is refused. */
class RemoteListsTest implements Exporters {

    private static final Duration LONG_PAUSE = RemoteExport.PACE.afterRefusal();

    private final Map<String, Download> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private List<InetAddress> addressesOfB = List.of();
    private final Queue<Runnable> jobs = new ArrayDeque<>();
    private Runnable whileAIsAsked = () -> {};
    private long nanos;

    private final RemoteExport export =
            new RemoteExport(List.of(URI.create("https://a"), URI.create("https://b")), this, jobs::add, () -> nanos);
    private final RemoteLists remote = new RemoteLists(export);

    @Test
    void followsOneAgentAndChangesToAnotherInTheSamePoll() {
        answers.put("a", whole("1"));
        assertThat(poll()).containsExactly("1");
        answers.put("b", whole("1"));

        asked.clear();
        answers.put("a", whole("2"));
        assertThat(poll()).containsExactly("2");
        assertThat(asked).containsExactly("a");

        answers.remove("a");
        answers.put("b", whole("3"));
        assertThat(poll()).containsExactly("3");
        assertThat(remote.trouble()).isNull();
    }

    @Test
    void aSilentAgentDoesNotDelayTheOthers() {
        List<String> meanwhile = new ArrayList<>();
        whileAIsAsked = () -> {
            answers.put("b", whole("1"));
            meanwhile.addAll(poll());
        };

        poll();

        assertThat(meanwhile).containsExactly("1");
        assertThat(asked).containsOnlyOnce("a");
    }

    @Test
    void asksEachAddressOfAName() throws IOException {
        addressesOfB = List.of(
                InetAddress.getByAddress(new byte[] {10, 0, 0, 1}), InetAddress.getByAddress(new byte[] {10, 0, 0, 2}));
        answers.put("10.0.0.2", whole("1"));

        assertThat(poll()).containsExactly("1");
    }

    @Test
    void agentsThatHaveJustRestartedNeverRemoveAnInstance() {
        answers.put("a", whole("old"));
        poll();

        answers.put("a", new Download(null, json("{'live':{}}"), false));
        assertThat(poll()).containsExactly("old");
        answers.put("b", new Download(null, json("{'live':" + billing("new") + "}"), false));
        assertThat(poll()).containsExactly("old", "new");

        answers.put("b", whole("new"));
        assertThat(poll()).containsExactly("new");
    }

    @Test
    void partialListsKeepAnInstanceThatTheyLackForAnHour() {
        answers.put("a", whole("old"));
        poll();
        answers.put("a", new Download(null, json("{'live':" + billing("new") + "}"), false));

        assertThat(pollAfter(RemoteExport.KEPT_FOR.minusSeconds(1))).containsExactly("old", "new");
        assertThat(remote.trouble()).contains("may be missing instances");
        assertThat(poll()).containsExactly("new");
    }

    @Test
    void keepsItsListsForAnHourWithoutAnAnswerAndWarnsOnce() {
        answers.put("a", whole("1"));
        poll();
        answers.clear();

        assertThat(LoggedWarnings.of(RemoteLists.class, this::poll)).contains("https://a: refused; https://b: refused");
        nanos += RemoteExport.KEPT_FOR.minus(LONG_PAUSE.multipliedBy(2)).toNanos() - 1;
        assertThat(LoggedWarnings.of(RemoteLists.class, () -> assertThat(poll()).containsExactly("1")))
                .isEmpty();
        assertThat(poll()).isEmpty();

        answers.put("b", whole("1"));
        assertThat(poll()).containsExactly("1");
        assertThat(remote.trouble()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "{}", "{'live':{}}", "{'services':{'billing':[", "TOO MANY"})
    void aBadAnswerNeverReplacesTheLists(String answer) {
        answers.put("a", whole("1"));
        poll();
        String[] ids = IntStream.rangeClosed(0, MAX_INSTANCES)
                .mapToObj(Integer::toString)
                .toArray(String[]::new);

        answers.put("a", answer.equals("TOO MANY") ? whole(ids) : new Download(null, json(answer), true));

        assertThat(poll()).containsExactly("1");
        assertThat(remote.trouble()).contains("https://a: it");
    }

    @Test
    void leavesOutZonesAndNamesThatAreNoNames() {
        answers.put("a", new Download(null, json("""
                {'services':{'billing':[{'host':'h','port':80,'metadata':{'zone':'a','weight':'2'}}],
                 'a)+T(x':[{'host':'h','port':80}], 'empty':[]}}"""), true));
        poll();

        assertThat(remote.lists()).containsOnlyKeys("billing");
        assertThat(remote.lists().get("billing").get(0).metadata()).isEqualTo(Map.of("weight", "2"));
    }

    @Test
    void anUnchangedAnswerTellsNoListener() {
        AtomicInteger changes = new AtomicInteger();
        remote.onChange(changes::incrementAndGet);

        for (int i = 0; i < 3; i++) {
            answers.put("a", whole("1"));
            poll();
        }

        assertThat(changes).hasValue(1);
    }

    @Test
    void warnsOnceOfAPartialExportEvenIfItIsEmpty() {
        answers.put("a", new Download(null, json("{'live':{}}"), false));

        assertThat(LoggedWarnings.of(RemoteLists.class, this::poll))
                .contains("Cannot get the whole list", "Known services: 0");
        assertThat(LoggedWarnings.of(RemoteLists.class, this::poll)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"whole, 15", "unreachable, 15", "partial, 4", "refused, 4"})
    void pausesLongerAfterAnAnswerThatCostsAHandshake(String answer, int requestsInAMinute) {
        switch (answer) {
            case "whole" -> answers.put("a", whole("1"));
            case "partial" -> answers.put("a", new Download(null, json("{'live':{}}"), false));
            case "refused" -> answers.put("a", new Download(null, json("<html>"), true));
            default -> answers.clear();
        }

        for (int second = 0; second < 60; second++) {
            pollAfter(Duration.ofSeconds(1));
        }

        assertThat(asked).filteredOn("a"::equals).hasSize(requestsInAMinute);
    }

    @Test
    void asksAtOnceAfterARestart() {
        poll();
        export.close();
        answers.put("a", whole("1"));

        assertThat(pollAfter(Duration.ZERO)).containsExactly("1");
    }

    private List<String> poll() {
        return pollAfter(LONG_PAUSE);
    }

    /** Runs all requests that are due then. */
    private List<String> pollAfter(Duration pause) {
        nanos += pause.toNanos();
        for (remote.poll(export); !jobs.isEmpty(); remote.poll(export)) {
            jobs.remove().run();
        }
        return remote.lists().getOrDefault("billing", List.of()).stream()
                .map(ServiceInstance::instanceId)
                .toList();
    }

    @Override
    public List<InetAddress> addressesOf(URI url) {
        return url.getHost().equals("b") ? addressesOfB : List.of();
    }

    @Override
    public Requests to(URI url, InetAddress address) {
        String agent = address == null ? url.getHost() : address.getHostAddress();
        return known -> {
            asked.add(known == null ? agent : "a request that holds a thread of the agent");
            if (agent.equals("a")) {
                whileAIsAsked.run();
            }
            if (!answers.containsKey(agent)) {
                throw new UnreachableException("refused", null);
            }
            return answers.get(agent);
        };
    }

    private static Download whole(String... ids) {
        return new Download(null, json("{'services':" + billing(ids) + "}"), true);
    }

    private static String billing(String... ids) {
        return Stream.of(ids)
                .map(id -> "{'id':'" + id + "','host':'h','port':80}")
                .collect(Collectors.joining(",", "{'billing':[", "]}"));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }
}
