package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.UserBroadcasts;
import io.gossip.serf.SerfNode;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** How much memory and work a process may need, whatever it receives. */
final class ResourceRules extends Rules {

    private static final int MAX_STEPS = 2_000;

    /** A request may take the timeout of a stream to arrive, and the response the same. */
    private static final int PHASES = 2;

    /** When each member failed or left, without the time during which this process could not act. */
    private final Map<String, Long> gone = new HashMap<>();

    private final Deque<Long> streams = new ArrayDeque<>();
    private final Lateness oldestStream = new Lateness(process, Lateness::working);

    /** Number of refusals reported since the broadcast queue was last empty. */
    private int refusals;

    private long instant;
    private long stepsLeft;

    ResourceRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void changed(ReportedChange change) {
        String name = change.after().name();
        if (change.after().state().isMember()) {
            gone.remove(name);
        } else if (!change.aboutItself()) {
            gone.put(name, Lateness.sending(process));
        }
        refusals += change.kind() == Kind.REFUSED ? 1 : 0;
    }

    @Override
    void forgotten(Belief last) {
        gone.remove(last.node().name());
    }

    @Override
    void stepped(Step step) {
        Inspection now = step.after();
        hasBounds(now);
        closesStreams(now.streams());
        if (step.startedProbe() != null) { // which is when nodes remove members
            forgetsTheGone();
        }
        if (step.onlyUnreadableInput() && !(step.changes().isEmpty() && now.equals(step.before()))) {
            violated(Safety.S18, "the state was " + step.before() + " and is " + now);
        }
        letsTimePass(step);
    }

    private void hasBounds(Inspection now) {
        Life life = process.life();
        MemberlistConfig config = config();
        atMost(config.admission().maxMembers(), "nodes in the table", now.knownNodes());
        atMost(config.input().maxIndirectPings(), "open pings for others", now.indirectPings());
        atMost(config.input().handoffQueueDepth(), "questions to the application", now.unansweredQuestions());
        atMost(config.input().maxInboundStreams(), "incoming streams", now.streams());
        atMost(config.streams().maxPushPulls(), "incoming push/pulls", now.pushPulls());
        atMost(life.transport().inboundStreamBytes(), "buffered bytes, as received on streams", now.streamBytes());
        atMost(UserBroadcasts.MAX_WAITING, "broadcasts of the application", life.waitingBroadcasts());
        // The queue has one broadcast for each node, as newer ones replace older ones, and one for each refusal.
        refusals = now.queuedBroadcasts() == 0 ? 0 : refusals;
        int ofOthers = life.waitingBroadcasts()
                + life.serf().map(SerfNode::queuedBroadcasts).orElse(0);
        atMost(history().names() + refusals, "broadcasts about members", now.queuedBroadcasts() - ofOthers);
        // As many questions and events as may wait, and one task for the sum of all further events.
        int tasks = 2 * config.input().handoffQueueDepth() + 1;
        life.application()
                .ifPresent(application -> atMost(
                        tasks,
                        "tasks for the application",
                        application.dispatcher().waiting()));
    }

    private void atMost(long max, String what, long actual) {
        if (actual > max) {
            violated(Safety.S17, "there are " + actual + " " + what + " instead of up to " + max);
        }
    }

    /** The number of streams is known, but not which of them were closed: this assumes the oldest ones. */
    private void closesStreams(int open) {
        while (streams.size() < open) {
            streams.add(process.now());
        }
        while (streams.size() > open) {
            streams.remove();
        }
        long max = config().streams().timeout().toNanos() * PHASES;
        long drift = Lateness.drift(max);
        boolean isDue = !streams.isEmpty() && process.now() - streams.element() > max + drift;
        if (oldestStream.of("oldest", isDue) > drift) {
            violated(
                    Safety.S17, "a stream has been open since " + streams.element() + ", for more than " + max + " ns");
        }
    }

    private void forgetsTheGone() {
        Duration max = new Budget(config(), history().names()).forgetting();
        long maxNanos = max.toNanos() + Lateness.drift(max.toNanos());
        gone.forEach((name, since) -> {
            if (Lateness.sending(process) - since > maxNanos) {
                violated(Safety.S17, "'" + name + "' has been gone for more than " + Violation.seconds(max));
            }
        });
    }

    private void letsTimePass(Step step) {
        if (instant != process.now()) {
            instant = process.now();
            stepsLeft = MAX_STEPS;
        }
        if (!step.received().isEmpty()) {
            stepsLeft += process.heard().size(); // the application may answer each message
        } else if (--stepsLeft < 0) {
            violated(Safety.S32, "there are more than " + MAX_STEPS + " timers and tasks at this instant");
        }
    }
}
