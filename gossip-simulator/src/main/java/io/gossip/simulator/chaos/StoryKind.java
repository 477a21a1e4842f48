package io.gossip.simulator.chaos;

import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.Notation;
import io.gossip.simulator.faults.TimedFault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The kinds of story with a single theme. In the first ones, instances end, and callers should notice that soon. From {@link #FIREWALL_OUT} on,
 * the pod on the last host or the network is in trouble, and callers should go on calling the instances that answer. Where a theme lasts, a
 * healthy host goes down in the middle of it, because a safeguard against wrong guesses can also hide a real failure.
 */
enum StoryKind {
    KILLED_PROCESS,
    LOST_HOST,
    ALL_BUT_ONE_LOST,
    MAX_LOST,
    JOBS,
    BATCHES,
    CRASH_LOOP,
    SCALE_LEAVING,
    SCALE_VANISHING,
    DEPLOYMENT,
    FIREWALL_OUT,
    FIREWALL_IN,
    CUT_OFF,
    UNHEARD,
    DEAF,
    SPLIT,
    PAUSES,
    SLOW,
    LOSS;

    /** Longer than a leave takes. */
    static final Duration LEAVE = Duration.ofSeconds(12);

    /** No story lasts longer. */
    static final Duration MAX_DURATION = Duration.ofMinutes(7);

    private static final int MAX_GUESTS = 100;

    /**
     * Draws a story of this kind.
     *
     * @param max to how many nodes the cluster may grow
     * @param at when the story begins
     */
    List<TimedFault> faults(RandomParameters draw, int max, Duration at) {
        return FaultScript.parse(text(draw, Math.max(1, Math.min(MAX_GUESTS, max - draw.nodes())))).faults().stream()
                .map(timed -> new TimedFault(at.plus(timed.at()), timed.lasts(), timed.fault()))
                .toList();
    }

    private String text(RandomParameters draw, int room) {
        String last = "n" + draw.nodes();
        Duration outage = draw.time(20_000, 120_000);
        Duration minutes = draw.time(240_000, (int) MAX_DURATION.toMillis());
        return switch (this) {
            case KILLED_PROCESS -> words("kill", last, "for 0s");
            case LOST_HOST -> words("kill", last, "silent for 0s");
            case ALL_BUT_ONE_LOST -> words("crash", hostsAfter(1, draw), "silent replaced for", outage);
            case MAX_LOST -> words("guests", Math.max(1, room * 3 / 5), "50ms 1h for", draw.time(40_000, 50_000));
            case JOBS -> withVictim(draw, minutes, "guests 50 10s", draw.time(2_500, 5_000), "jobs");
            case BATCHES -> withVictim(draw, minutes, "flip", draw.time(10_000, 20_000), "45s guests 10 0s 1h jobs");
            case CRASH_LOOP ->
                withVictim(
                        draw,
                        minutes,
                        "flip",
                        draw.time(1_000, 10_000),
                        draw.time(2_000, 12_000),
                        "crash",
                        last,
                        draw.oneOf("", "renamed", "silent moved", "silent replaced"));
            case SCALE_LEAVING -> scale(draw, room, "leaving");
            case SCALE_VANISHING -> scale(draw, room, "");
            case DEPLOYMENT -> {
                Duration pause = draw.time(1_000, 10_000);
                yield words(
                        "deploy 100%",
                        pause,
                        "silent replaced for",
                        pause.multipliedBy(draw.nodes()).plus(LEAVE));
            }
            case FIREWALL_OUT -> withVictim(draw, outage, "reject from", last, "to", draw.oneOf("50%", "75%", "100%"));
            case FIREWALL_IN -> withVictim(draw, outage, "reject from", draw.oneOf("50%", "75%", "100%"), "to", last);
            case CUT_OFF -> withVictim(draw, outage, "partition", last);
            case UNHEARD -> withVictim(draw, outage, "partition", last, draw.oneOf("", "udp"), "out");
            case DEAF -> withVictim(draw, outage, "partition", last, draw.oneOf("", "udp"), "in");
            case SPLIT -> withVictim(draw, outage, "partition", hostsAfter(draw.nodes() / 2, draw));
            case PAUSES -> withVictim(draw, minutes, "flip", draw.time(500, 20_000), "40s freeze", last);
            case SLOW ->
                withVictim(
                        draw,
                        outage,
                        draw.oneOf(
                                words("starve", last, "100ms", draw.time(500, 2_500)),
                                words("slow", last, draw.time(50, 300)),
                                words("flip", draw.time(1_000, 8_000), draw.time(100, 1_000), "stall", last)));
            case LOSS -> withVictim(draw, outage, "loss", Notation.percent(draw.share(0.05, 0.4)));
        };
    }

    /** Grows to the limit, and shrinks again at the same pace. */
    private static String scale(RandomParameters draw, int room, String how) {
        Duration pause = draw.time(100, 500);
        Duration growth = pause.multipliedBy(room);
        Duration stay = growth.plus(draw.time(10_000, 20_000));
        return words("guests", room, pause, stay, how, "for", growth.plus(stay).plus(LEAVE));
    }

    /** A cluster of two has no host to spare. */
    private static String withVictim(RandomParameters draw, Duration lasts, Object... fault) {
        String theme = words(words(fault), "for", lasts);
        Duration at = Duration.ofMillis((long) (lasts.toMillis() * draw.random().nextDouble(0.5, 0.8)));
        return draw.nodes() == 2 ? theme : words(theme, "; kill n2 silent at", at, "for 0s");
    }

    private static String hostsAfter(int host, RandomParameters draw) {
        return IntStream.rangeClosed(host + 1, draw.nodes())
                .mapToObj(number -> "n" + number)
                .collect(Collectors.joining(","));
    }

    /** Joins the words of a fault. */
    static String words(Object... words) {
        return Stream.of(words)
                .map(word -> word instanceof Duration time ? Notation.duration(time) : word.toString())
                .collect(Collectors.joining(" "));
    }
}
