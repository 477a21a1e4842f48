package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.memberlist.Refinement;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.IndirectPing;
import io.gossip.wire.Message.Nack;
import io.gossip.wire.Message.Ping;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** How a process probes other members and answers their probes, whatever its application does. */
final class ProbeRules extends Rules {

    private static final long ROUNDING = 1_000_000;

    private final Lateness probes = new Lateness(process, Lateness::sending);
    private final Lateness pings = new Lateness(process, Lateness::working);
    private final Lateness nextProbe = new Lateness(process, Lateness::working);

    /** When the open pings for others were requested. */
    private final Deque<Long> requests = new ArrayDeque<>();

    /** How many requests to helpers were sent for each open probe, by its number. */
    private final Map<Long, Integer> helpersAsked = new HashMap<>();

    /** The probes that were open while the process could not send. Their requests may not have been seen. */
    private final Set<Long> unseen = new HashSet<>();

    /** The acks sent in this step. */
    private final Set<Long> acked = new HashSet<>();

    /** Since when it has probed no member, although it knew some. */
    private long idleSince = process.now();

    ProbeRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void sent(ObservedPacket packet) {
        for (Message message : packet.messages()) {
            if (message instanceof Ack ack) {
                acked.add(ack.sequence());
            } else if (message instanceof IndirectPing request) {
                helpersAsked.merge(request.sequence(), 1, Integer::sum);
            }
        }
    }

    @Override
    void stepped(Step step) {
        ignoresUselessAnswers(step);
        hasPlausibleHealth(step);
        waitsForItsPings(step.after());
        endsProbes(step.after());
        endsPingsForOthers(step.after());
        callsNoUserCode();
        acksPings(step);
        probesRegularly(step.after());
        acked.clear();
    }

    private static Set<Long> sequences(Inspection inspection) {
        return inspection.probes().stream().map(OpenProbe::sequence).collect(Collectors.toSet());
    }

    private void ignoresUselessAnswers(Step step) {
        if (step.received().isEmpty()) {
            return;
        }
        for (Message message : process.heard()) {
            if (!(message instanceof Ack || message instanceof Nack)) {
                return;
            }
        }
        Set<Long> open = sequences(step.before());
        boolean useless =
                step.received().stream().noneMatch(packet -> packet.messages().isEmpty())
                        && process.heard().stream()
                                .allMatch(message -> message instanceof Nack
                                        || (message instanceof Ack ack && !open.contains(ack.sequence())));
        if (useless
                && (!sequences(step.after()).equals(open)
                        || step.after().healthScore() != step.before().healthScore()
                        || !step.changes().isEmpty())) {
            violated(
                    Safety.S13,
                    process.heard() + " changed the state to " + step.after() + " during the probes " + open);
        }
    }

    private void hasPlausibleHealth(Step step) {
        int before = step.before().healthScore();
        int score = step.after().healthScore();
        int max = config().probing().awarenessMaxMultiplier() - 1;
        if (score < 0 || score > max) {
            violated(Safety.S14, "the score is " + score + " instead of 0 to " + max);
        }
        OpenProbe probe = step.startedProbe();
        long interval = config().probing().interval().toNanos();
        if (probe != null
                && probe.intervalNanos() != interval * (score + 1L)
                && probe.intervalNanos() != interval * (before + 1L)) {
            violated(Safety.S14, probe + " should take " + (score + 1) + " times " + interval + " ns");
        }
    }

    /** A probe waits for the answer to its own ping, and to the one that comes with each of its requests to a helper. */
    private void waitsForItsPings(Inspection now) {
        int waiting = now.indirectPings() + (now.inDoubt() ? 1 : 0);
        Set<Long> open = new HashSet<>();
        for (OpenProbe probe : now.probes()) {
            open.add(probe.sequence());
            boolean pingsHelpers = isWhole(probe) && config().has(Refinement.REFUSAL);
            waiting += 1 + (pingsHelpers ? helpersAsked.getOrDefault(probe.sequence(), 0) : 0);
        }
        helpersAsked.keySet().retainAll(open);
        unseen.retainAll(open);
        if (!process.life().transport().canSend()) {
            unseen.addAll(open);
        }
        if (now.pendingAnswers() < waiting || (now.pendingAnswers() > waiting && unseen.isEmpty())) {
            violated(Safety.S21, "it waits for " + now.pendingAnswers() + " answers instead of " + waiting);
        }
    }

    private void endsProbes(Inspection now) {
        List<OpenProbe> open = now.probes();
        if (now.probesOutOfTurn().size() > 1 && probesAMemberTwice(now.probesOutOfTurn())) {
            violated(Safety.S21, "it probes a member twice out of turn: " + open);
        }
        if (open.isEmpty()) {
            probes.clear();
        }
        for (OpenProbe probe : open) {
            boolean unsent = probe.startedAtNanos() == 0; // sending takes no time
            boolean isDue = unsent || process.now() - probe.startedAtNanos() > probe.intervalNanos();
            if (probes.of(probe.sequence(), isDue) > slack(probe.intervalNanos())) {
                violated(Safety.S21, probe + " is still open at " + process.now());
            }
        }
    }

    private boolean probesAMemberTwice(List<OpenProbe> outOfTurn) {
        Set<String> members = new HashSet<>();
        return outOfTurn.stream().anyMatch(probe -> isWhole(probe) && !members.add(probe.node()));
    }

    /** The pings of a roll call, or of a search for failed members, are shorter than a probe. */
    private boolean isWhole(OpenProbe probe) {
        return probe.intervalNanos() >= config().probing().interval().toNanos();
    }

    /** There are no more open pings than requests during the time that one may take. */
    private void endsPingsForOthers(Inspection now) {
        for (Message message : process.heard()) {
            if (message instanceof IndirectPing) {
                requests.add(process.now());
            }
        }
        while (requests.size() > now.indirectPings()) {
            requests.remove(); // the oldest ends first
        }
        long timeout = config().probing().timeout().toNanos();
        boolean isDue = !requests.isEmpty() && process.now() - requests.element() > timeout;
        if (now.indirectPings() > requests.size() || pings.of("oldest", isDue) > slack(timeout)) {
            violated(
                    Safety.S21,
                    now.indirectPings() + " pings for others are open at " + process.now() + ", requested at "
                            + requests);
        }
    }

    private void callsNoUserCode() {
        process.life()
                .application()
                .flatMap(application -> application.calledOnLoop())
                .ifPresent(delegate -> violated(Safety.S33, delegate + " was called on the event loop"));
    }

    private void acksPings(Step step) {
        if (step.droppedInput() || !process.life().transport().canSend()) {
            return;
        }
        for (Message message : process.heard()) {
            if (message instanceof Ping ping
                    && (ping.node().isEmpty() || ping.node().equals(process.name()))
                    && !acked.contains(ping.sequence())) {
                violated(Safety.S33, "it has not answered " + ping + " at once");
            }
        }
    }

    /** The next probe begins at most an interval after the previous one, or as soon as the process can act. */
    private void probesRegularly(Inspection now) {
        if (now.probe() != null || !knowsOtherMembers()) {
            idleSince = process.now();
        }
        long interval = config().probing().interval().toNanos();
        long idle = process.now() - idleSince;
        if (nextProbe.of("probe", idle > interval) > slack(interval)) {
            violated(Safety.S33, "it has probed no member for " + idle + " ns");
        }
    }

    private boolean knowsOtherMembers() {
        for (Belief belief : process.beliefs().values()) {
            if (belief.isMember() && !belief.node().name().equals(process.name())) {
                return true;
            }
        }
        return false;
    }

    private static long slack(long nanos) {
        return ROUNDING + Lateness.drift(nanos);
    }
}
