package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.HttpMethod;

/** The procedure of {@code docs/emergency.md}, under steady calls through every client. They are POSTs, which are not repeated. */
class EmergencyIT {

    @TempDir
    private Path folder;

    @AutoClose
    private final Server usual = new Server("usual");

    /** No member offers it, so its answers show that the file is in use. */
    @AutoClose
    private final Server spare = new Server("spare");

    @AutoClose
    private final Member member = new Member("member");

    private final List<Calls> callers = new CopyOnWriteArrayList<>();

    /** Closed at the end, because each one shuts down the threads of Reactor Netty, which all in a JVM share. */
    private final List<Caller> started = new CopyOnWriteArrayList<>();

    private final Set<String> outcomes = ConcurrentHashMap.newKeySet();

    @AfterEach
    void closeCallers() {
        callers.forEach(Calls::stop);
        started.forEach(Caller::close);
    }

    @Test
    void noCallFailsWhileTheFileAppearsAllNodesStopACallerRestartsAndEverythingReturns() throws IOException {
        member.offer(usual);
        Calls servlet = new Calls(false);
        Calls reactive = new Calls(true);
        awaitAnswersOf("usual");

        CompletableFuture<Void> hanging = reactive.caller.loop().hang();
        writeSlowly(lists(""));
        awaitAnswersOf("spare");
        writeSlowly(lists(", \"node\": \"stopped\""));
        soon(() -> callers.stream().noneMatch(calls -> calls.node().isConnected()));
        member.withdraw();
        hanging.complete(null);
        awaitAnswersOf("spare");

        servlet.stop();
        assertThat(new Calls(false).node().isConnected()).isFalse();
        awaitAnswersOf("spare");

        // In one step, and before the service is back in the cluster.
        Files.delete(file());
        soon(() ->
                callers.stream().allMatch(calls -> calls.node().serf().members().size() > 2));
        awaitAnswersOf("spare");
        member.offer(usual);
        awaitAnswersOf("usual");

        // A node that breaks afterwards is replaced as quietly.
        for (Calls calls : callers) {
            String before = calls.node().serf().self().name();
            calls.caller.loop().execute(() -> {
                throw new OutOfMemoryError("on purpose");
            });
            soon(() -> calls.node().isConnected()
                    && !calls.node().serf().self().name().equals(before));
        }
        awaitAnswersOf("usual");

        assertThat(outcomes).containsOnly("usual", "spare");
    }

    private Path file() {
        return folder.resolve("emergency.json");
    }

    private String lists(String more) {
        return """
                { "services": { "plain": [ { "host": "127.0.0.1", "port": %d } ] }%s }""".formatted(spare.port(), more);
    }

    /** All callers read the first half before the rest is there. */
    private void writeSlowly(String text) throws IOException {
        Files.writeString(file(), text.substring(0, text.length() / 2));
        soon(() -> callers.stream()
                .allMatch(calls -> calls.caller.emergencyStatus().contains("cannot be read")));
        Files.writeString(file(), text);
    }

    /** Waits for a whole round of calls after this moment in which all clients reach that server. */
    private void awaitAnswersOf(String server) {
        for (Calls calls : callers) {
            int round = calls.rounds.get();
            soon(() -> calls.rounds.get() > round + 1 && calls.lastRound.equals(Set.of(server)));
        }
    }

    private void soon(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90))
                .failFast(() -> assertThat(outcomes).isSubsetOf("usual", "spare"))
                .until(condition);
    }

    /** An application that calls through each of its clients in turn. */
    private final class Calls {

        private final Caller caller;
        private final AtomicInteger rounds = new AtomicInteger();
        private final Thread thread;
        private volatile Set<String> lastRound = Set.of();
        private volatile boolean closed;

        Calls(boolean reactive) {
            caller = new Caller(
                    reactive,
                    Retry.NO_RETRY,
                    member.address(),
                    "--gossip.emergency-file=" + file(),
                    "--gossip.registration.drain-delay=0");
            Map<Client, Sender> senders = Client.all().stream()
                    .filter(client -> client.api().isReactive() == reactive)
                    .collect(Collectors.toMap(client -> client, client -> caller.sender(client, Service.PLAIN)));
            thread = new Thread(() -> {
                while (!closed) {
                    lastRound = senders.values().stream()
                            .map(sender -> sender.outcomeOf(new Call(HttpMethod.POST, Body.BYTES)))
                            .collect(Collectors.toSet());
                    outcomes.addAll(lastRound);
                    rounds.incrementAndGet();
                    LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
                }
            });
            thread.start();
            callers.add(this);
            started.add(caller);
        }

        GossipNode node() {
            return caller.node();
        }

        void stop() {
            closed = true;
            await().atMost(Duration.ofSeconds(90)).until(() -> !thread.isAlive());
            callers.remove(this);
        }
    }
}
