package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Registrations.instance;
import static io.gossip.agent.eureka.Registrations.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.discovery.internal.ProxiedInstance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpStatus;

class LeasesTest {

    private static final Key KEY = new Key("billing", "one");

    private final VirtualClock clock = new VirtualClock();
    private final Map<String, Leases> alive = new TreeMap<>();
    private final Leases a = start("a");
    private final Leases b = start("b");
    private boolean connected = true;

    private Leases start(String name) {
        Leases leases = new Leases(() -> name, proxied -> {}, clock::nanoTime, clock);
        alive.put(name, leases);
        return leases;
    }

    /** Each second, every agent gets what the others offered before. */
    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            clock.advance(Duration.ofSeconds(1));
            Map<String, List<Lease>> offered = new HashMap<>();
            alive.forEach((name, leases) -> offered.put(
                    name, leases.snapshot().offer().stream().map(Lease::of).toList()));
            alive.forEach((name, leases) -> {
                Map<String, List<Lease>> others = new HashMap<>(connected ? offered : Map.of());
                others.remove(name);
                leases.merge(others);
                leases.expire();
            });
        }
    }

    private void renewFor(Leases agent, int seconds) {
        for (int passed = 0; passed < seconds; passed += 30) {
            run(30);
            assertThat(agent.renew(KEY, 1000)).isPresent();
        }
    }

    private static Optional<Status> status(Leases agent) {
        return agent.find(KEY).map(lease -> lease.instance().status());
    }

    private void assertNobodyListsItFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            assertThat(alive.values())
                    .allMatch(agent -> agent.snapshot().instances().isEmpty());
            run(1);
        }
    }

    @Test
    void allAgentsListAnInstanceThatRenewsAtOneAndRenewalsChangeNothing() {
        a.register(instance("one"));
        run(1);
        List<ProxiedInstance> offer = a.snapshot().offer();

        renewFor(a, 600);

        assertThat(b.snapshot().instances()).containsExactly(instance("one"));
        assertThat(a.snapshot().offer()).isSameAs(offer).isEqualTo(b.snapshot().offer());
    }

    @Test
    void allAgentsDropAnInstanceWhenItsLeaseEndsAndForgetItLater() {
        start("c");
        a.register(instance("one"));
        renewFor(a, 60);
        run(89);
        assertThat(alive.values()).allMatch(agent -> status(agent).isPresent());

        run(2);

        assertNobodyListsItFor(1000);
        assertThat(alive.values()).allMatch(agent -> agent.snapshot().offer().isEmpty());
    }

    @Test
    void aCancellationAtAnyAgentEndsAllCopies() {
        start("c");
        a.register(instance("one"));
        run(1);

        assertThat(b.cancel(KEY)).isTrue();
        run(1);

        assertThat(a.renew(KEY, 1000)).isEmpty();
        assertThat(a.cancel(KEY)).isFalse();
        assertNobodyListsItFor(1000);
    }

    @Test
    void anInstanceMayReturnRightAfterItsCancellation() {
        a.register(instance("one"));
        run(1);
        a.cancel(KEY);
        a.register(instance("one"));
        renewFor(a, 120);
        assertThat(status(b)).contains(Status.UP);
    }

    @Test
    void copiesLastForTwoLeasesAfterTheHolderDiesAndDoNotKeepEachOtherAlive() {
        start("c");
        a.register(instance("one"));
        run(80);

        alive.remove("a");
        run(179);
        assertThat(alive.values()).allMatch(agent -> status(agent).isPresent());

        run(1);
        assertNobodyListsItFor(200);
    }

    @Test
    void aClientMayRenewAtAnotherAgent() {
        a.register(instance("one"));
        renewFor(b, 300);
        assertThat(a.find(KEY)).isPresent().isEqualTo(b.find(KEY));
    }

    @Test
    void aRestartedHolderGetsItsLeasesBackAndEndsThem() {
        a.register(instance("one"));
        run(1);

        Leases restarted = start("a");
        renewFor(restarted, 300);
        assertThat(status(b)).contains(Status.UP);

        run(91);
        assertNobodyListsItFor(100);
    }

    @Test
    void anExpiryAtAnAgentThatWasCutOffDoesNotEndALeaseThatIsRenewed() {
        a.register(instance("one"));
        run(1);
        connected = false;
        renewFor(a, 210);
        assertThat(status(b)).isEmpty();
        assertThat(b.snapshot().offer().get(0).version())
                .as("members prefer the higher version")
                .isLessThan(a.snapshot().offer().get(0).version());

        connected = true;
        run(1);
        assertThat(status(a)).contains(Status.UP);
        run(1);
        assertThat(status(b)).contains(Status.UP);
    }

    @Test
    void anAgentThatStoodStillGivesItsClientsTimeToRenew() {
        a.register(instance("one"));
        renewFor(a, 60);
        clock.advance(Duration.ofMinutes(5));
        run(89);
        assertThat(status(a)).isPresent();
        run(3);
        assertNobodyListsItFor(1);
    }

    @Test
    void anAgentThatStoodStillDoesNotBringBackAnInstanceThatHasExpired() {
        a.register(instance("one"));
        run(1);
        alive.remove("a");
        run(300);

        alive.put("a", a);
        run(1);

        assertNobodyListsItFor(200);
    }

    @Test
    void agentsAgreeAfterChangesAtTheSameMoment() {
        List<Leases> agents = List.of(a, b, start("c"));
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            for (int step = 0; step < 3; step++) {
                Leases agent = agents.get(random.nextInt(agents.size()));
                Status status =
                        List.of(Status.UP, Status.DOWN, Status.OUT_OF_SERVICE).get(random.nextInt(3));
                switch (random.nextInt(4)) {
                    case 0 -> agent.register(instance("one").withStatus(status, Status.UNKNOWN));
                    case 1 -> agent.change(KEY, known -> known.withStatus(status, status));
                    case 2 -> agent.renew(KEY, 0);
                    default -> agent.cancel(KEY);
                }
            }
            run(2);
            assertThat(agents)
                    .as("round %d", round)
                    .allMatch(agent -> agent.find(KEY).equals(a.find(KEY)));
        }
    }

    @Test
    void anOverrideOutlastsARegistrationButDoesNotHideThatTheClientIsDown() {
        a.register(instance("one"));
        run(1);
        b.change(KEY, known -> known.withStatus(Status.OUT_OF_SERVICE, Status.OUT_OF_SERVICE));
        renewFor(a, 120);

        assertThat(a.register(instance("one")).status()).isEqualTo(Status.OUT_OF_SERVICE);
        assertThat(a.register(InstanceReader.read(json("one").put("status", "DOWN")))
                        .status())
                .isEqualTo(Status.DOWN);
    }

    @Test
    void aRenewalAtAnAgentThatHasNotHeardOfAnOverrideDoesNotUndoIt() {
        a.register(instance("one"));
        run(1);
        a.change(KEY, known -> known.withStatus(Status.OUT_OF_SERVICE, Status.OUT_OF_SERVICE));
        clock.advance(Duration.ofMillis(100));

        b.renew(KEY, 1000);
        renewFor(b, 300);

        assertThat(alive.values()).allMatch(agent -> status(agent).equals(Optional.of(Status.OUT_OF_SERVICE)));
    }

    @Test
    void aClientWithANewerRegistrationIsAskedForItAndAnOlderOneIsIgnored() {
        a.register(instance("one"));
        assertThat(a.renew(KEY, 1001)).isEmpty();

        a.register(InstanceReader.read(json("one").put("status", "STARTING").put("lastDirtyTimestamp", 999)));
        assertThat(status(a)).contains(Status.UP);
    }

    @Test
    void aLeaseDoesNotReplaceALaterRegistrationOnTheLegacyServers() {
        a.register(instance("one"));

        assertThat(a.hasReplaced(instance("one"))).isTrue();
        assertThat(a.hasReplaced(InstanceReader.read(json("one").put("lastDirtyTimestamp", 1001))))
                .isFalse();
    }

    @Test
    void aLeaseWithoutATimeReplacesAnyRegistrationOnTheLegacyServers() {
        a.register(InstanceReader.read(json("one").without("lastDirtyTimestamp")));

        assertThat(a.hasReplaced(instance("one"))).isTrue();
    }

    /** Each client renews once right after its registration, and then at its true interval. */
    @ParameterizedTest
    @CsvSource({
        "90, 30, 30, 90",
        "15, 2, 2, 15",
        "15, 0, 2, 15",
        "30, 30, 30, 60",
        "10, 100, 100, 200",
        "20, 0, 30, 60",
        "20, 10, 30, 60",
        "20, 10, 15, 30",
        "90, 30, 170, 180"
    })
    void aClientStaysListedAtItsTrueIntervalAndGoesWhenItStops(int lease, int stated, int interval, int timeout) {
        var json = json("one");
        json.putObject("leaseInfo").put("durationInSecs", lease).put("renewalIntervalInSecs", stated);
        a.register(InstanceReader.read(json));
        for (int renewals = 0; renewals < 4; renewals++) {
            run(renewals == 0 ? 0 : interval);
            assertThat(a.renew(KEY, 1000)).isPresent();
        }
        run(timeout - 1);
        assertThat(alive.values()).allMatch(agent -> status(agent).isPresent());
        run(2);
        assertNobodyListsItFor(1);
    }

    @Test
    void aClientThatRenewsLessOftenThanItSaysOutlivesItsAgent() {
        var json = json("one");
        json.putObject("leaseInfo").put("durationInSecs", 20);
        a.register(InstanceReader.read(json));
        renewFor(a, 120);
        alive.remove("a");
        renewFor(b, 120);
    }

    @Test
    void aFullRegistryRefusesNewInstancesButServesThoseThatItHas() {
        for (int i = 1; i < Leases.MAX_INSTANCES; i++) {
            a.register(instance("instance-" + i));
        }
        a.register(instance("one"));

        assertThatExceptionOfType(RejectedRequestException.class)
                .isThrownBy(() -> a.register(instance("too-many")))
                .matches(rejection -> rejection.status() == HttpStatus.INSUFFICIENT_STORAGE);
        assertThat(a.change(KEY, known -> known.withStatus(Status.OUT_OF_SERVICE, Status.OUT_OF_SERVICE)))
                .isTrue();
        a.cancel(KEY);
        a.register(instance("too-many"));
    }

    @Test
    void largeInstancesFillTheRegistrySooner() {
        Map<String, String> large = Map.of("text", "x".repeat(15_000));
        assertThatExceptionOfType(RejectedRequestException.class)
                .isThrownBy(() -> {
                    for (int i = 0; i < 400; i++) {
                        a.register(instance("instance-" + i).withMetadata(large));
                    }
                })
                .withMessageContaining("full");
        assertThat(a.snapshot().instances()).hasSizeGreaterThan(300);
    }
}
