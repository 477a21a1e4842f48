package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Instance.Status.OUT_OF_SERVICE;
import static io.gossip.agent.eureka.Instance.Status.UNKNOWN;
import static io.gossip.agent.eureka.Instance.Status.UP;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.agent.eureka.Instance.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Overrides of an instance that has moved to one of two agents, while a Eureka server still lists it. */
class LeaseReplicatorTest {

    private static final Instance INSTANCE = Registrations.instance("one");
    private static final Instance CHANGED =
            InstanceReader.read(Registrations.json("one").put("lastDirtyTimestamp", "2000"));
    private static final Key KEY = INSTANCE.key();
    private static final int SEEDS = Integer.getInteger("seeds", 200);

    private enum Order {
        SET("PUT", OUT_OF_SERVICE),
        END_AS_UP("DELETE", UP),
        /** Leaves the status {@code UNKNOWN}, so that the next renewal gets a 404 and the client registers again. */
        END("DELETE", UNKNOWN);

        final String method;
        final Status value;

        Order(String method, Status value) {
            this.method = method;
            this.value = value;
        }

        String rest() {
            return "/status?" + (value == UNKNOWN ? "" : "value=" + value);
        }

        Instance apply(Instance known) {
            return this == SET ? known.overriddenWith(value, 0) : known.withoutOverride(value, 0);
        }
    }

    private final VirtualClock clock = new VirtualClock();
    private final EurekaServerModel server = new EurekaServerModel();
    private final Agent holder = new Agent("holder");
    private final Agent other = new Agent("other");

    /** Explains a failed random run. */
    private final List<String> history = new ArrayList<>();

    /** Runs while a request, and again while its answer, is on its way. */
    private Runnable inTransit = () -> {};

    private BooleanSupplier lost = () -> false;

    /** Answers reads in place of the server, like a peer behind the same URL that has not got the last change. */
    private @Nullable EurekaServerModel laggingPeer;

    private final class Agent implements LeaseReplicator.Servers {

        final String name;
        final Leases leases;
        final LeaseReplicator replicator;
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final List<String> answered = new ArrayList<>();
        boolean busy;
        boolean cutOff;

        Agent(String name) {
            this.name = name;
            this.leases = new Leases(() -> name, proxied -> {}, clock::nanoTime, clock);
            this.replicator = new LeaseReplicator(this, leases);
        }

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public byte @Nullable [] send(String method, String path, byte[] body) throws IOException {
            travel();
            byte[] answer =
                    (laggingPeer != null && method.equals("GET") ? laggingPeer : server).handle(method, path, body);
            record(name + " " + method + " " + path + (answer == null ? " 404" : ""));
            travel();
            if (answer != null) {
                answered.add(method + " " + path);
            }
            return answer;
        }

        private void travel() throws IOException {
            inTransit.run();
            if (cutOff || lost.getAsBoolean()) {
                record(name + " gets no answer");
                answered.add("failure");
                throw new IOException("lost");
            }
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        void runTask() {
            if (!busy && !tasks.isEmpty()) {
                busy = true;
                clock.advance(Duration.ofMillis(10));
                tasks.remove().run();
                busy = false;
            }
        }

        void runTasks() {
            while (!tasks.isEmpty()) {
                runTask();
            }
        }

        void fetch() {
            replicator.reconcile(server.listedOverrides());
        }

        void hear(Agent sender) {
            leases.merge(Map.of(sender.name, sender.leases.find(KEY).stream().toList()));
        }

        void order(Order order) {
            clock.advance(Duration.ofMillis(10));
            answered.clear();
            assertThat(replicator.change(order.method, KEY, order.rest(), order::apply))
                    .isTrue();
        }

        /** Whether the server has confirmed the request, and has shown the override if it sets one. */
        boolean hasDelivered(Order order) {
            String request = order.method + " " + KEY.path() + order.rest();
            return order == Order.SET
                    ? Collections.indexOfSubList(answered, List.of(request, "GET " + KEY.path())) >= 0
                    : answered.contains(request);
        }

        @Nullable
        Status status() {
            return leases.find(KEY).map(lease -> lease.instance().status()).orElse(null);
        }
    }

    @BeforeEach
    void register() {
        renew();
        settle();
    }

    /** As the client and the servlet do it. */
    private void renew() {
        if (holder.leases.renew(KEY, INSTANCE.dirty()).isPresent()) {
            holder.replicator.renew(KEY);
        } else {
            holder.replicator.register(holder.leases.register(INSTANCE).key());
        }
    }

    private void orderAtServer(Order order) {
        assertThat(server.handle(order.method, KEY.path() + order.rest(), ServerClient.NO_BODY))
                .isNotNull();
    }

    private void record(String event) {
        history.add("\n" + event + ": " + statuses());
    }

    private List<Status> statuses() {
        return Arrays.asList(server.status(), holder.status(), other.status());
    }

    private void gossip() {
        holder.hear(other);
        other.hear(holder);
    }

    private void settle() {
        for (int round = 0; round < 5; round++) {
            for (Agent agent : List.of(holder, other)) {
                agent.fetch();
                agent.runTasks();
            }
            gossip();
            renew();
            holder.runTasks();
            server.refreshCache();
        }
    }

    private List<Status> settledStatuses() {
        settle();
        return statuses();
    }

    @Test
    void takesOverAnOverrideAndItsEnd() {
        orderAtServer(Order.SET);
        assertThat(settledStatuses()).containsOnly(OUT_OF_SERVICE);
        orderAtServer(Order.END_AS_UP);
        assertThat(settledStatuses()).containsOnly(UP);
    }

    /** Tools put an instance back into service with the override {@code UP}. */
    @ParameterizedTest
    @CsvSource({"UP, OUT_OF_SERVICE", "OUT_OF_SERVICE, UP"})
    void aPeerThatStillHasTheEarlierOverrideDoesNotUndoTheNewOne(Status earlier, Status next) {
        override(KEY, OUT_OF_SERVICE); // Eureka ignores the override UP for an instance that is up
        settle();
        override(KEY, earlier);
        settle();
        laggingPeer = server.copy();

        override(KEY, next);
        holder.runTasks();
        holder.fetch();
        holder.runTasks();

        assertThat(holder.status()).isEqualTo(next);
        laggingPeer = null;
        assertThat(settledStatuses()).containsOnly(next);
    }

    @Test
    void requestsForInstancesThatAreGoneDoNotPileUpWhileTheServersAreOff() {
        holder.cutOff = true;
        for (int i = 0; i < Leases.MAX_INSTANCES + 10; i++) {
            Key key =
                    holder.leases.register(Registrations.instance("gone-" + i)).key();
            override(key, OUT_OF_SERVICE);
            holder.leases.cancel(key);
            holder.tasks.clear();
        }

        holder.cutOff = false;
        history.clear();
        holder.fetch();
        holder.runTasks();

        assertThat(history).filteredOn(event -> event.contains("holder PUT")).hasSizeBetween(1, Leases.MAX_INSTANCES);
    }

    private void override(Key key, Status status) {
        clock.advance(Duration.ofMillis(10));
        assertThat(holder.replicator.change(
                        "PUT", key, "/status?value=" + status, known -> known.overriddenWith(status, 0)))
                .isTrue();
    }

    @Test
    void aQueuedRenewalDoesNotBringBackAnOverrideThatHasEndedOnTheServer() {
        holder.order(Order.SET);
        settle();
        orderAtServer(Order.END);
        server.refreshCache();

        holder.fetch();
        renew();
        holder.runTasks();

        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void aRenewalDoesNotBringBackAnOverrideThatWasJustEndedOnTheServer() {
        holder.order(Order.SET);
        settle();
        orderAtServer(Order.END);

        renew();
        holder.runTasks();

        assertThat(holder.status()).isEqualTo(UNKNOWN);
        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void aRenewalDoesNotBringBackAnOverrideThatOnlyAnotherAgentHasSeenOnTheServer() {
        other.order(Order.SET);
        other.runTasks();
        gossip();
        orderAtServer(Order.END);

        renew();
        holder.leases.register(CHANGED);
        holder.runTasks();

        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void aRepeatedRegistrationDoesNotBringBackAnOverrideThatOnlyAnotherAgentHasSeenOnTheServer() {
        other.order(Order.SET);
        other.runTasks();
        gossip();
        orderAtServer(Order.END_AS_UP);

        holder.replicator.register(KEY);
        holder.runTasks();

        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void anOverrideThatIsSetOnTheServerRightAfterItsEndHasArrivedIsTakenOver() {
        holder.order(Order.SET);
        settle();
        holder.order(Order.END_AS_UP);
        inTransit = () -> orderAtServer(Order.SET);
        holder.runTasks();
        inTransit = () -> {};

        assertThat(settledStatuses()).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void anOverrideReachesAServerThatGetsItsCopyLaterFromAnotherAgent() {
        server.restart();
        other.order(Order.SET);
        other.runTasks();
        renew();
        holder.runTasks();

        assertThat(settledStatuses()).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void aRestartedServerGetsTheOverrideBackAndCanEndItAtOnce() {
        holder.order(Order.SET);
        settle();
        server.restart();
        other.fetch();
        other.runTasks();

        renew();
        holder.runTasks();
        assertThat(server.status()).isEqualTo(OUT_OF_SERVICE);
        orderAtServer(Order.END_AS_UP);

        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void anEndThatAnOutageHasDelayedLeavesALaterOverrideOfAnotherAgent() {
        holder.order(Order.SET);
        settle();
        other.cutOff = true;
        other.order(Order.END_AS_UP);
        settle();
        holder.order(Order.SET);
        settle();
        other.cutOff = false;

        assertThat(settledStatuses()).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void aChangeThatHasNotReachedTheServerIsNotUndoneButSentAgain() {
        holder.order(Order.SET);
        settle();
        holder.cutOff = true;
        holder.order(Order.END_AS_UP);
        assertThat(settledStatuses()).containsExactly(OUT_OF_SERVICE, UP, UP);
        holder.cutOff = false;

        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void aNewLeaseGetsTheOverrideThatTheServerStillHas() {
        orderAtServer(Order.SET);
        settle();
        clock.advance(Duration.ofMillis(10));
        holder.leases.cancel(KEY);

        renew();
        holder.runTasks();

        assertThat(holder.status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void aNewLeaseGetsTheServersOverrideAlthoughItsRegistrationIsLost() {
        orderAtServer(Order.SET);
        settle();
        clock.advance(Duration.ofMillis(10));
        holder.leases.cancel(KEY);
        renew();
        holder.cutOff = true;
        holder.runTasks();
        holder.cutOff = false;

        assertThat(settledStatuses()).containsOnly(OUT_OF_SERVICE);
    }

    @Test
    void aClientsChangeReachesTheServerWhileItIsOutOfService() {
        holder.order(Order.SET);
        settle();

        holder.leases.register(CHANGED);
        holder.replicator.register(KEY);
        holder.runTasks();

        assertThat(server.handle("GET", KEY.path(), ServerClient.NO_BODY))
                .asString()
                .contains("2000");
        assertThat(server.status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void anOldListNeverUndoesAChangeAtTheAgent() {
        for (Order order : List.of(Order.SET, Order.END_AS_UP, Order.SET)) {
            server.refreshCache();
            holder.order(order);
            holder.fetch();
            holder.runTasks();
            assertThat(holder.status()).isEqualTo(order.value);
        }
    }

    @Test
    void anOverrideThatIsEndedAtTheAgentWhileItReadsTheCopyDoesNotComeBack() {
        orderAtServer(Order.SET);
        server.refreshCache();
        holder.fetch();
        inTransit = () -> {
            inTransit = () -> {};
            holder.order(Order.END_AS_UP);
        };

        holder.runTask();

        assertThat(holder.status()).isEqualTo(UP);
        assertThat(settledStatuses()).containsOnly(UP);
    }

    @Test
    void theLastOrderWinsEverywhereWhateverIsDelayed() {
        assertThat(randomRuns(0).filter(not(Outcome::lastOrderWon))).isEmpty();
    }

    /** An end that a failure has delayed gives way to an override that comes back meanwhile. */
    @Test
    void lostRequestsAndAnswersNeverUndoAnOverrideOrLeaveTheSidesApart() {
        assertThat(randomRuns(0.1)
                        .filter(not(Outcome::lastOrderWon))
                        .filter(outcome -> outcome.delivered || !outcome.isEverywhere(OUT_OF_SERVICE)))
                .isEmpty();
    }

    /** @param delivered whether the server has confirmed the last order */
    private record Outcome(int seed, Order last, boolean delivered, List<Status> statuses, List<String> history) {

        boolean lastOrderWon() {
            return isEverywhere(last == Order.SET ? OUT_OF_SERVICE : UP);
        }

        boolean isEverywhere(Status expected) {
            return statuses.stream().allMatch(status -> status == expected);
        }
    }

    private static Stream<Outcome> randomRuns(double loss) {
        return IntStream.range(0, SEEDS).mapToObj(seed -> new LeaseReplicatorTest().new RandomRun(seed, loss).play());
    }

    /** The operator gives each order anywhere, at any moment after the previous one has reached the server. */
    private final class RandomRun {

        private final int seed;
        private final double loss;
        private final Random random;
        private int ordersLeft;
        private Order last = Order.END_AS_UP;
        private BooleanSupplier delivered = () -> true;

        RandomRun(int seed, double loss) {
            this.seed = seed;
            this.loss = loss;
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.ordersLeft = 1 + random.nextInt(6);
        }

        Outcome play() {
            register();
            lost = () -> random.nextDouble() < loss;
            inTransit = () -> steps(random.nextInt(3));
            for (int i = 0; i < 300 && ordersLeft > 0; i++) {
                steps(1);
            }
            ordersLeft = 0;
            steps(30);
            lost = () -> false;
            inTransit = () -> {};
            List<Status> statuses = settledStatuses();
            return new Outcome(seed, last, delivered.getAsBoolean(), statuses, history);
        }

        private void steps(int count) {
            for (int i = 0; i < count; i++) {
                clock.advance(Duration.ofMillis(10));
                Agent agent = random.nextBoolean() ? holder : other;
                switch (random.nextInt(10)) {
                    case 0 -> order(agent);
                    case 1 -> renew();
                    case 2 -> agent.fetch();
                    case 3 -> server.refreshCache();
                    case 4, 5 -> agent.hear(agent == holder ? other : holder);
                    default -> agent.runTask();
                }
            }
        }

        private void order(Agent agent) {
            if (ordersLeft == 0 || !delivered.getAsBoolean()) {
                return;
            }
            ordersLeft--;
            Order order = last != Order.SET ? Order.SET : random.nextBoolean() ? Order.END : Order.END_AS_UP;
            last = order;
            if (random.nextBoolean()) {
                orderAtServer(order);
                record(order + " at the server");
                delivered = () -> true;
            } else {
                agent.order(order);
                record(order + " at " + agent.name);
                delivered = () -> agent.hasDelivered(order);
            }
        }
    }
}
