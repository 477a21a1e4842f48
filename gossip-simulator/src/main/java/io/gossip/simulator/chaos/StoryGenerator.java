package io.gossip.simulator.chaos;

import io.gossip.simulator.faults.Comeback;
import io.gossip.simulator.faults.Crash;
import io.gossip.simulator.faults.Discovery;
import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.faults.FaultParser;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.Flip;
import io.gossip.simulator.faults.Kill;
import io.gossip.simulator.faults.Leave;
import io.gossip.simulator.faults.Partition;
import io.gossip.simulator.faults.Targets;
import io.gossip.simulator.faults.TimedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the script of a run with catalogs. Faults that are drawn independently would rarely meet, so it has an order: a past of deployments and
 * crashes, and then outages or {@linkplain StoryKind stories with one theme} during which more happens. In some runs
 * the instances of an agent keep changing, and streams have a cost.
 */
final class StoryGenerator {

    /** The past and long outages take up to this many times the length of a short one: long enough to forget members. */
    private static final int LONG = 10;

    /** A cluster that restarts within ten seconds does so in this many groups. */
    private static final int GROUPS = 4;

    /** Two for each side of a split. */
    private static final int MIN_LEFT = 4;

    /** Those that the other outages do not cover. */
    private static final StoryKind[] KINDS = {
        StoryKind.ALL_BUT_ONE_LOST,
        StoryKind.MAX_LOST,
        StoryKind.JOBS,
        StoryKind.BATCHES,
        StoryKind.CRASH_LOOP,
        StoryKind.SCALE_LEAVING,
        StoryKind.SCALE_VANISHING
    };

    private final RandomParameters draw;
    private final int max;
    private final int shortMillis;
    private final List<TimedFault> faults = new ArrayList<>();

    private Duration now = Duration.ofSeconds(1);

    /**
     * @param max to how many nodes the cluster may grow
     * @param length how long a short outage lasts at most; a second to a day
     */
    StoryGenerator(RandomGenerator random, int nodes, int max, Duration length) {
        this.max = max;
        this.draw = new RandomParameters(random, nodes);
        this.shortMillis = (int) length.toMillis();
    }

    /** Sorted by the beginning. It is zero for a fault that belongs to the start of the cluster. */
    FaultScript script() {
        if (draw.below(8) == 0) {
            now = Duration.ZERO;
            pass(add(now, brief(), new Discovery(Discovery.Answer.EMPTY)));
        }
        if (draw.below(3) == 0) {
            pass(draw.below(2) == 0 ? deployment(now) : restart(now));
        }
        // Last, because new processes know nothing of them.
        if (draw.below(2) == 0) {
            pass(crashes());
        }
        Duration present = now;
        for (int i = draw.below(2); i >= 0; i--) {
            pass(outage());
        }
        if (draw.below(2) == 0) {
            agent(present);
        }
        faults.sort(Comparator.comparing(TimedFault::at));
        return new FaultScript(faults);
    }

    /** Lets a fault end. The next one sometimes begins before the cluster has recovered. */
    private void pass(Duration end) {
        now = end.plusMillis(draw.below(4) == 0 ? draw.below(shortMillis / 2) : shortMillis * 11L / 10);
    }

    /** One pod after another crashes on the last host, each under a name of its own. */
    private Duration crashes() {
        Targets last = new Targets.Named(Set.of("n" + draw.nodes()));
        Fault crash = new Crash(last, draw.below(4) > 0, draw.below(4) > 0 ? Comeback.REPLACED : Comeback.RENAMED);
        // A small cluster is cheap to simulate, and has more lost members for each live one.
        Duration lasts = Duration.ofMillis(4L * LONG * shortMillis / Math.max(3, draw.nodes()));
        Duration end = add(now, lasts, new Flip(draw.time(2_000, 10_000), draw.time(500, 3_000), crash));
        // Otherwise one pod would be left that does not share this past.
        return draw.nodes() > MIN_LEFT ? add(end.plusSeconds(1), Duration.ZERO, new Kill(last, true)) : end;
    }

    /** Returns when the outage and all that began during it have ended. */
    private Duration outage() {
        boolean kindsFit = (long) LONG * shortMillis >= StoryKind.MAX_DURATION.toMillis();
        Duration end = switch (draw.below(kindsFit ? 12 : 8)) {
            case 0, 1 -> add(now, lengthy(), new Partition(new Targets.Share(0.5)));
            case 2, 3 -> later(add(now, lengthy(), absence()), deployment(now.plus(brief())));
            case 4, 5 -> restart(now);
            case 6, 7 -> add(now, draw.oneOf(brief(), lengthy()), cut());
            default -> kind();
        };
        int millis = (int) end.minus(now).toMillis();
        for (int i = draw.oneOf(0, 0, 1, 1, 2, 3); i > 0; i--) {
            end = later(end, incident(now.plusMillis(draw.below(millis) / draw.oneOf(1, 10))));
        }
        return end;
    }

    private Duration kind() {
        List<TimedFault> story = draw.oneOf(KINDS).faults(draw, max, now);
        faults.addAll(story);
        return new FaultScript(story).length();
    }

    private static Duration later(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Some hosts miss what happens meanwhile. */
    private Fault absence() {
        Targets away = draw.oneOf(draw.one(), draw.some());
        return draw.below(4) == 0 ? new Partition(away) : fault("suspend", away, draw.oneOf("", "unnoticed"));
    }

    private Fault cut() {
        return switch (draw.below(7)) {
            case 0, 1 -> draw.partition();
            case 2 -> absence();
            case 3, 4 -> fault("reject from", draw.one(), "to", draw.oneOf("50%", "75%", "90%"));
            case 5 -> new Discovery(draw.oneOf(Discovery.Answer.values()));
            default -> anyFault();
        };
    }

    private Duration incident(Duration at) {
        return switch (draw.below(10)) {
            case 0, 1, 2 -> deployment(at);
            case 3, 4 -> restart(at);
            case 5 -> add(at, brief(), new Crash(draw.some(), draw.below(2) == 0, draw.oneOf(Comeback.values())));
            case 6 -> add(at, Duration.ZERO, fault("disconnect", draw.oneOf("n1", draw.some())));
            case 7 ->
                add(at, brief(), fault("jump", draw.some(), draw.oneOf("ahead", "back"), draw.time(100, 600_000)));
            default -> add(at, brief(), anyFault());
        };
    }

    private Duration deployment(Duration at) {
        Duration pause = draw.time(200, 3_000);
        Fault deploy = fault(
                "deploy",
                draw.oneOf("50%", "75%", "100%"),
                pause,
                draw.oneOf("", "silent"),
                draw.oneOf("", "moved", "renamed", "replaced", "replaced"));
        return add(at, pause.multipliedBy(draw.nodes()).plus(StoryKind.LEAVE), deploy);
    }

    /** The whole cluster starts again with its old names and other addresses, at once or within ten seconds. */
    private Duration restart(Duration at) {
        Targets all = new Targets.Share(1);
        Comeback comeback = draw.oneOf(Comeback.MOVED, Comeback.SWAPPED);
        return switch (draw.below(4)) {
            case 0 -> add(at, draw.time(100, 10_000), new Crash(all, draw.below(2) == 0, comeback));
            case 1 -> add(at, StoryKind.LEAVE, new Leave(all, comeback));
            default -> {
                // In groups, so that new processes meet old ones that still know the old addresses.
                boolean silent = draw.below(2) == 0;
                int groups = Math.min(GROUPS, draw.nodes());
                Duration down = draw.time(100, 2_000);
                Duration step = draw.time(500, 8_000 / (GROUPS - 1));
                for (int group = 0; group < groups; group++) {
                    add(at.plus(step.multipliedBy(group)), down, new Crash(everyNth(groups, group), silent, comeback));
                }
                yield at.plus(step.multipliedBy(groups - 1L)).plus(down);
            }
        };
    }

    private Targets everyNth(int n, int offset) {
        return new Targets.Named(IntStream.range(0, draw.nodes())
                .filter(host -> host % n == offset)
                .mapToObj(host -> "n" + (host + 1))
                .collect(Collectors.toSet()));
    }

    /** Goes on after the outages. Changes are expensive to simulate, so they are either slow, or fast and only come at the end. */
    private void agent(Duration outages) {
        boolean fast = draw.below(3) > 0;
        Duration at = fast ? now : outages;
        Duration lasts = now.minus(at).plusMillis(shortMillis / (fast ? 4 : 1));
        Duration pause = fast ? draw.time(250, 350) : draw.time(2_000, 10_000);
        add(at, lasts, fault("instances 1", 10 + draw.below(50), pause));
        // More than TLS costs, so that few members keep an agent as busy as hundreds would.
        add(at, lasts, fault("handshake 100%", Duration.ofMillis(5 + draw.below(21))));
    }

    private Fault anyFault() {
        ChaosGenerator generator = new ChaosGenerator();
        return Stream.generate(() -> generator.fault(draw))
                .filter(PodFaults::fits)
                .findFirst()
                .orElseThrow();
    }

    private Duration brief() {
        return draw.time(shortMillis / LONG, shortMillis);
    }

    private Duration lengthy() {
        return draw.time(shortMillis, shortMillis * LONG);
    }

    /** Returns when the fault ends. */
    private Duration add(Duration at, Duration lasts, Fault fault) {
        faults.add(new TimedFault(at, lasts, fault));
        return at.plus(lasts);
    }

    /** For the faults whose records are not public. */
    private static Fault fault(Object... words) {
        return FaultParser.fault(StoryKind.words(words));
    }
}
