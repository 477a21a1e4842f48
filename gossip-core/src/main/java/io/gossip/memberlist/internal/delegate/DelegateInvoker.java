package io.gossip.memberlist.internal.delegate;

import io.gossip.memberlist.AliveDelegate;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.MergeDelegate;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.PingDelegate;
import io.gossip.memberlist.internal.delegate.DelegateCalls.Question;
import io.gossip.memberlist.internal.delegate.MemberChange.Kind;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application as seen by the protocol: receives notifications and answers questions, whether its delegates run on
 * the event loop or elsewhere. An answer may therefore arrive later, and the state it was based on must be checked
 * again.
 *
 * <p>A {@code Memberlist} calls all delegates on the application's executor, even those whose decision the node needs.
 * Go calls them under the lock of the member table, where a slow one freezes the node. An ack never waits for the
 * delegate that supplies its payload: it carries the payload that the delegate supplied for the previous ping.
 */
public final class DelegateInvoker {

    /** Approximate size of a node in memory in addition to its name and metadata. */
    private static final long NODE_BYTES = 256;

    private static final String ALIVE = "The alive delegate";
    private static final String NODE = "The node delegate";
    private static final String PING = "The ping delegate";

    private final Supplier<CompositeDelegate> delegates;
    private final EventDelegate watcher;
    private final DelegateCalls calls;
    private final BadInputReporter badInput;
    private final MemberlistMetrics metrics;
    private final EventLoop loop;
    private final long timeoutNanos;
    private final int maxPayloadBytes;
    private final Consumer<Node> onChange;
    private Consumer<String> onNewSnapshot = name -> {};
    private Bytes ackPayload = Bytes.EMPTY;
    private boolean askedForPayload;
    private boolean closed;
    private long changes;

    /**
     * Connects one node with its application.
     *
     * @param delegates not asked before the node starts
     * @param watcher notified of each change immediately, on the event loop, before the application
     * @param onChange the part of this node that follows each change, after the application
     * @param badInput reports input that the application rejects
     */
    public DelegateInvoker(
            Supplier<CompositeDelegate> delegates,
            EventDelegate watcher,
            Consumer<Node> onChange,
            DelegateCalls calls,
            MemberlistConfig config,
            EventLoop loop,
            BadInputReporter badInput,
            MemberlistMetrics metrics) {
        this.delegates = delegates;
        this.watcher = watcher;
        this.onChange = onChange;
        this.calls = calls;
        this.badInput = badInput;
        this.metrics = metrics;
        this.loop = loop;
        this.timeoutNanos = config.streams().timeout().toNanos() / 4;
        this.maxPayloadBytes = Math.min(
                config.framing().limits().payloadBytes(), config.gossip().packetSize() / 2);
    }

    public Bytes meta() {
        return delegates.get().node().meta();
    }

    /** Number of membership changes so far. */
    public long changes() {
        return changes;
    }

    /** Sets the receiver of the name of each node whose snapshot has changed. */
    void onNewSnapshot(Consumer<String> follower) {
        onNewSnapshot = follower;
    }

    /** A further node reports a suspect. That is no event. */
    public void reportedAgain(String name) {
        onNewSnapshot.accept(name);
    }

    /** Tells the application, and the parts of this node that follow its members, of a change. */
    public void changed(Kind kind, Node node) {
        changes++;
        onNewSnapshot.accept(node.name());
        MemberChange change = new MemberChange(kind, node);
        change.tell(watcher);
        calls.tell(change, metrics::eventFolded);
        onChange.accept(node);
    }

    /** Number of questions without an answer. */
    public int unansweredQuestions() {
        return calls.unanswered();
    }

    public void conflict(Node existing, Alive claim) {
        Node other = node(claim);
        // Asked as a question, which may be dropped: other nodes determine how many conflicts there are.
        calls.ask(
                Question.withoutAnswer(
                        "The conflict delegate",
                        bytesOf(existing) + bytesOf(other),
                        () -> delegates.get().conflict().conflict(existing, other)),
                told -> {});
    }

    /** Whether alive messages need the application's approval at all. */
    public boolean filtersAlive() {
        return delegates.get().alive() != null;
    }

    /** Passes on the alive messages that the application accepts. */
    public void admit(List<Alive> announcements, Consumer<List<Alive>> then) {
        AliveDelegate filter = delegates.get().alive();
        if (filter == null) {
            then.accept(announcements);
            return;
        }
        boolean asked = ask(
                calls.ofFilters(),
                new Question<>(
                        ALIVE,
                        announcements.stream()
                                .mapToLong(message -> bytesOf(message.node(), message.meta()))
                                .sum(),
                        () -> announcements.stream()
                                .filter(message -> calls.ofFilters()
                                        .askWithin(new Question<>(ALIVE, () -> filter.admit(node(message)), false)))
                                .toList(),
                        List.of()),
                then);
        if (!asked) {
            badInput.overloaded(announcements.get(0).address().socketAddress(), "questions to the alive delegate");
            then.accept(List.of());
        }
    }

    private static Node node(Alive message) {
        return new Node(
                message.node(),
                message.address(),
                message.meta(),
                message.versions(),
                message.incarnation(),
                NodeState.ALIVE);
    }

    /** A node as another node's state describes it. */
    public static Node node(PushPullNode node) {
        return new Node(node.name(), node.address(), node.meta(), node.versions(), node.incarnation(), node.state());
    }

    /** Whether merging with another cluster needs the application's approval. */
    public boolean filtersMerges() {
        return delegates.get().merge() != null;
    }

    /** Asks the application whether to merge with another cluster. */
    public void merge(List<PushPullNode> nodes, Consumer<Boolean> then) {
        MergeDelegate filter = delegates.get().merge();
        if (filter == null) {
            then.accept(true);
            return;
        }
        List<Node> snapshots = nodes.stream().map(DelegateInvoker::node).toList();
        long bytes = snapshots.stream().mapToLong(DelegateInvoker::bytesOf).sum();
        if (!ask(
                calls.ofFilters(),
                new Question<>("The merge delegate", bytes, () -> filter.admit(snapshots), false),
                then)) {
            then.accept(false);
        }
    }

    /** Delivers a user message. */
    public void deliver(InetSocketAddress source, Bytes payload) {
        handle(source, "user message", payload, () -> delegates.get().node().messageReceived(payload, source));
    }

    /**
     * Asks for the application's part of a push/pull; empty if the application fails or does not answer in time.
     *
     * @param heldBytes size of the other node's state that stays in memory until the answer
     */
    public void localState(boolean join, long heldBytes, Consumer<Bytes> then) {
        if (!ask(
                calls,
                new Question<>(NODE, heldBytes, () -> delegates.get().node().localState(join), Bytes.EMPTY),
                then)) {
            then.accept(Bytes.EMPTY);
        }
    }

    /** Delivers the application state that the other node added to a push/pull. */
    public void mergeRemoteState(InetSocketAddress source, Bytes state, boolean join) {
        handle(source, "application state", state, () -> delegates.get().node().mergeRemoteState(state, join));
    }

    /** The payload for an ack: the latest available answer, because a ping never waits. */
    public Bytes ackPayload() {
        PingDelegate ping = delegates.get().ping();
        if (ping != null && !askedForPayload) {
            askedForPayload = true;
            if (!calls.ask(new Question<>(PING, ping::ackPayload, Bytes.EMPTY), this::ackPayload)) {
                askedForPayload = false;
            }
        }
        return ackPayload;
    }

    private void ackPayload(Bytes answer) {
        askedForPayload = false;
        ackPayload = answer.length() <= maxPayloadBytes ? answer : Bytes.EMPTY;
    }

    /** Reports that a member answered a probe directly and in time. */
    public void pingCompleted(Node node, long roundTripNanos, Bytes payload) {
        PingDelegate ping = delegates.get().ping();
        if (ping != null) {
            // Asked as a question, which may be dropped: the next measurement follows after a second.
            calls.ask(
                    Question.withoutAnswer(
                            PING,
                            bytesOf(node) + payload.length(),
                            () -> ping.completed(node, Duration.ofNanos(roundTripNanos), payload)),
                    told -> {});
        }
    }

    /** Ignores all answers from now on, because the node is shut down. */
    public void close() {
        closed = true;
    }

    /**
     * Asks a question and uses the fallback after a quarter of the stream timeout, so that a node can join even if the
     * applications on both sides are stuck.
     *
     * @return false if too many questions are waiting
     */
    private <T> boolean ask(DelegateCalls way, Question<T> question, Consumer<T> then) {
        FirstAnswer<T> answer = new FirstAnswer<>(then);
        if (!way.ask(question, answer::give)) {
            return false;
        }
        if (!answer.given) {
            answer.timeout = loop.schedule(timeoutNanos, () -> answer.give(question.fallback()));
        }
        return true;
    }

    private void handle(InetSocketAddress source, String what, Bytes content, InputHandler handler) {
        boolean asked = calls.ask(
                new Question<Optional<WireException>>(NODE, content.length(), handler::complaint, Optional.empty()),
                complaint -> complaint.ifPresent(why -> badInput.rejected(source, why)));
        if (!asked) {
            badInput.refused(source, what, "the application is too slow");
        }
    }

    /** Approximate size of another node's state in memory. */
    public static long bytesOf(PushPull state) {
        return state.userState().length()
                + state.nodes().stream()
                        .mapToLong(node -> bytesOf(node.name(), node.meta()))
                        .sum();
    }

    private static long bytesOf(Node node) {
        return bytesOf(node.name(), node.meta());
    }

    private static long bytesOf(String name, Bytes meta) {
        return NODE_BYTES + name.length() + meta.length();
    }

    /** Accepts the first answer and ignores all others. */
    private final class FirstAnswer<T> {
        private final Consumer<T> then;
        private boolean given;
        private @Nullable Timer timeout;

        FirstAnswer(Consumer<T> then) {
            this.then = then;
        }

        void give(T answer) {
            if (!given) {
                given = true;
                Tasks.cancel(timeout);
                if (!closed) {
                    then.accept(answer);
                }
            }
        }
    }

    /** User code that may reject its input. */
    private interface InputHandler {

        void handle() throws WireException;

        default Optional<WireException> complaint() {
            try {
                handle();
                return Optional.empty();
            } catch (WireException e) {
                return Optional.of(e);
            }
        }
    }
}
