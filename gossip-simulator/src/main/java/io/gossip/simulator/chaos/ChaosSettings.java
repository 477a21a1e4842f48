package io.gossip.simulator.chaos;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.serf.SerfConfig;
import io.gossip.simulator.Chance;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The settings of all nodes in a chaos run.
 *
 * @param profile the intervals and timeouts
 * @param encrypted whether packets and streams are encrypted
 * @param label the cluster's label, or empty
 * @param compressed whether messages are compressed
 * @param packetSize the maximum size of a packet in bytes
 * @param reclaim how long a name is reserved for the address of a dead node; zero means until the node is removed
 * @param streams how many incoming streams a node has open at once; zero means the default
 * @param atOnce whether the faults begin when the nodes start, not when all nodes know each other
 * @param applications how many calls can wait for the application on each node; zero means that there is none
 * @param serf whether Serf runs on each node; then there is no application
 * @param drills what is done to the recovered cluster, in this order
 * @param catalogs whether each node belongs to a pod, and the rules about catalogs are checked instead of all others
 */
public record ChaosSettings(
        Profile profile,
        boolean encrypted,
        String label,
        boolean compressed,
        int packetSize,
        Duration reclaim,
        int streams,
        boolean atOnce,
        int applications,
        boolean serf,
        List<Drill> drills,
        boolean catalogs) {

    private static final int DRILLS = 2;

    /** For tests only. */
    private static final Bytes KEY = Bytes.of(new byte[16]);

    /** Sets of intervals and timeouts. */
    public enum Profile {
        /** One data centre. */
        LAN,
        /** One machine. */
        LOCAL,
        /** Several data centres. */
        WAN,
        /** The same as {@link #LAN}, five times as fast. */
        HASTY
    }

    /**
     * Copies the list, and checks that the settings fit together.
     *
     * @param profile the intervals and timeouts
     * @param encrypted whether packets and streams are encrypted
     * @param label the cluster's label, or empty
     * @param compressed whether messages are compressed
     * @param packetSize the maximum size of a packet in bytes
     * @param reclaim how long a name is reserved for the address of a dead node; zero means until the node is removed
     * @param streams how many incoming streams a node has open at once; zero means the default
     * @param atOnce whether the faults begin when the nodes start, not when all nodes know each other
     * @param applications how many calls can wait for the application on each node; zero means that there is none
     * @param serf whether Serf runs on each node; then there is no application
     * @param drills what is done to the recovered cluster, in this order
     * @param catalogs whether each node belongs to a pod; then there are no applications and drills, and {@code serf} is false
     */
    public ChaosSettings {
        if (serf && applications > 0) {
            throw new IllegalArgumentException("either applications or serf can run on the nodes");
        }
        if (catalogs && (serf || applications > 0 || !drills.isEmpty())) {
            throw new IllegalArgumentException("a run with catalogs cannot have applications, serf or drills");
        }
        drills = List.copyOf(drills);
    }

    /**
     * Settings without catalogs.
     *
     * @param profile the intervals and timeouts
     * @param encrypted whether packets and streams are encrypted
     * @param label the cluster's label, or empty
     * @param compressed whether messages are compressed
     * @param packetSize the maximum size of a packet in bytes
     * @param reclaim how long a name is reserved for the address of a dead node; zero means until the node is removed
     * @param streams how many incoming streams a node has open at once; zero means the default
     * @param atOnce whether the faults begin when the nodes start, not when all nodes know each other
     * @param applications how many calls can wait for the application on each node; zero means that there is none
     * @param serf whether Serf runs on each node; then there is no application
     * @param drills what is done to the recovered cluster, in this order
     */
    public ChaosSettings(
            Profile profile,
            boolean encrypted,
            String label,
            boolean compressed,
            int packetSize,
            Duration reclaim,
            int streams,
            boolean atOnce,
            int applications,
            boolean serf,
            List<Drill> drills) {
        this(
                profile,
                encrypted,
                label,
                compressed,
                packetSize,
                reclaim,
                streams,
                atOnce,
                applications,
                serf,
                drills,
                false);
    }

    /** The defaults of production, for which the deadlines of the catalogs are published. */
    static ChaosSettings ofPods(FaultScript script, boolean atOnce) {
        Duration reclaim = MemberlistConfig.lan("any").build().admission().deadNodeReclaim();
        return new ChaosSettings(
                Profile.LAN, script.needsEncryption(), "", false, 1400, reclaim, 0, atOnce, 0, false, List.of(), true);
    }

    /**
     * {@return random settings, which are the same for the same seed and script}
     *
     * @param seed the seed of the run
     * @param script the faults, which may need encryption or applications
     */
    public static ChaosSettings drawn(long seed, FaultScript script) {
        RandomGenerator random = new Chance(seed).stream("settings");
        int profile = random.nextInt(10);
        boolean drawnEncrypted = random.nextInt(4) == 0;
        boolean encrypted = drawnEncrypted || script.needsEncryption();
        int applications = applications(new Chance(seed).stream("applications"), script);
        RandomGenerator ofSerf = new Chance(seed).stream("serf");
        boolean serf = applications == 0 && (ofSerf.nextInt(4) == 0 || script.needsSerf());
        List<Drill> drills = drills(new Chance(seed).stream("drills"), encrypted, applications > 0);
        if (serf) {
            drills.add(Drill.EVENT);
            if (ofSerf.nextBoolean()) {
                drills.add(Drill.RESUME);
            }
            drills.add(Drill.FIRST_EVENT);
        }
        if (new Chance(seed).stream("lone seed").nextInt(3) == 0) {
            drills.add(Drill.LONE_SEED);
        }
        return new ChaosSettings(
                profile < 5 ? Profile.LAN : profile < 7 ? Profile.LOCAL : profile < 8 ? Profile.WAN : Profile.HASTY,
                encrypted,
                random.nextInt(4) == 0 ? "chaos" : "",
                random.nextBoolean(),
                random.nextInt(3) == 0 ? 512 + random.nextInt(900) : 1400,
                random.nextInt(3) == 0 ? Duration.ofSeconds(1 + random.nextInt(20)) : Duration.ZERO,
                new Chance(seed).stream("streams").nextInt(4) == 0 ? 4 : 0,
                random.nextInt(4) == 0,
                applications,
                serf,
                drills);
    }

    private static int applications(RandomGenerator random, FaultScript script) {
        boolean some = (random.nextInt(3) == 0 && !script.needsSerf()) || script.needsApplications();
        int waiting = random.nextInt(4) == 0 ? 1 + random.nextInt(8) : 1024;
        return some ? waiting : 0;
    }

    private static List<Drill> drills(RandomGenerator random, boolean encrypted, boolean applications) {
        List<Drill> left = new ArrayList<>(List.of(Drill.values()));
        left.removeAll(List.of(Drill.EVENT, Drill.RESUME, Drill.FIRST_EVENT, Drill.LONE_SEED)); // drawn apart
        left.remove(encrypted ? Drill.ENCRYPTION : Drill.KEYS);
        // Twice, as the other one of the two never fits these settings.
        left.add(encrypted ? Drill.KEYS : Drill.ENCRYPTION);
        if (!applications) {
            left.remove(Drill.DELEGATES);
        }
        List<Drill> drawn = new ArrayList<>();
        while (drawn.size() < DRILLS) {
            Drill drill = left.get(random.nextInt(left.size()));
            left.removeIf(drill::equals);
            drawn.add(drill);
        }
        return drawn;
    }

    /** Whether each node has a snapshot file. */
    boolean snapshots() {
        return serf && drills.contains(Drill.RESUME);
    }

    ChaosSettings without(Drill drill) {
        List<Drill> others = new ArrayList<>(drills);
        others.remove(drill);
        return new ChaosSettings(
                profile,
                encrypted,
                label,
                compressed,
                packetSize,
                reclaim,
                streams,
                atOnce,
                applications,
                serf,
                others,
                catalogs);
    }

    /**
     * {@return the settings of a node, in a builder that can change them}
     *
     * @param name the node's name
     */
    public MemberlistConfigBuilder of(String name) {
        Keyring keys = encrypted ? Keyring.of(List.of(KEY), KEY) : new Keyring();
        FramingConfig framing =
                new FramingConfig(label, false, compressed, keys, true, true, 1, false, WireLimits.DEFAULTS);
        MemberlistConfigBuilder settings = profile(name)
                .framing(serf ? framing.withCodec(WrongCoordinates::new) : framing)
                .packetSize(packetSize)
                .deadNodeReclaim(reclaim);
        if (applications > 0) {
            settings.handoffQueueDepth(applications);
        }
        return streams == 0 ? settings : settings.maxInboundStreams(streams).maxPushPulls(Math.max(1, streams / 2));
    }

    /**
     * {@return the settings of a node with Serf, whose timeouts and buffers are so small that members which failed or left are removed
     * during the run, and events are forgotten}
     *
     * @param memberlist the settings of the node
     */
    public static SerfConfig serf(MemberlistConfig memberlist) {
        return SerfConfig.builder(memberlist)
                // A leave takes at most twice this and the delay: no longer than one without Serf.
                .broadcastTimeout(Duration.ofSeconds(2))
                .leavePropagateDelay(Duration.ofSeconds(1))
                .reapInterval(Duration.ofSeconds(5))
                .reconnectTimeout(Duration.ofSeconds(30))
                .tombstoneTimeout(Duration.ofSeconds(20))
                .eventBuffer(4)
                .build();
    }

    private MemberlistConfigBuilder profile(String name) {
        return switch (profile) {
            case LAN -> MemberlistConfig.lan(name);
            case LOCAL -> MemberlistConfig.local(name);
            case WAN -> MemberlistConfig.wan(name);
            case HASTY ->
                MemberlistConfig.lan(name)
                        .probeInterval(Duration.ofMillis(200))
                        .probeTimeout(Duration.ofMillis(100))
                        .gossipInterval(Duration.ofMillis(40))
                        .gossipToTheDead(Duration.ofSeconds(6))
                        .pushPullInterval(Duration.ofSeconds(6))
                        .streamTimeout(Duration.ofSeconds(2))
                        .rejoinMaxBackoff(Duration.ofSeconds(6))
                        .rejoinInterval(Duration.ofSeconds(6));
        };
    }
}
