package io.gossip.serf;

import io.gossip.coordinate.Coordinate;
import io.gossip.internal.Capability;
import io.gossip.internal.Internal;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Outbox;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.attachment.AttachmentTracker;
import io.gossip.serf.internal.event.EventSender;
import io.gossip.serf.internal.event.IncomingBatches;
import io.gossip.serf.internal.event.OutgoingEvents;
import io.gossip.serf.internal.event.UserEvents;
import io.gossip.serf.internal.listener.Subscriptions;
import io.gossip.serf.internal.member.Announcer;
import io.gossip.serf.internal.member.Coordinates;
import io.gossip.serf.internal.member.CutOffCheck;
import io.gossip.serf.internal.member.DirectAnnouncer;
import io.gossip.serf.internal.member.DirectRecipients;
import io.gossip.serf.internal.member.Intents;
import io.gossip.serf.internal.member.LeaveCheck;
import io.gossip.serf.internal.member.MemberLifecycle;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.member.SnapshotWriter;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.query.CallQueries;
import io.gossip.serf.internal.query.KeyQueries;
import io.gossip.serf.internal.query.MergeDetector;
import io.gossip.serf.internal.query.NameVote;
import io.gossip.serf.internal.query.OutgoingQueries;
import io.gossip.serf.internal.query.PendingQueries;
import io.gossip.serf.internal.query.Queries;
import io.gossip.serf.internal.query.ViewComparison;
import io.gossip.snapshot.Snapshot;
import io.gossip.snapshot.SnapshotFile;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The serf layer of one node: connects the classes of this package to memberlist, and starts and stops them.
 *
 * <p>Methods must be called on the event loop, and callbacks run there. Methods that other threads may call say so.
 */
@Internal
public final class SerfNode {

    private static final Logger log = LoggerFactory.getLogger(SerfNode.class);

    private final SerfConfig config;
    private final EventLoop loop;
    private final Members members;
    private final LamportClock clock = new LamportClock();
    private final UserEvents userEvents;
    private final EventSender eventSender;
    private final IncomingBatches batches;
    private final OutgoingEvents outgoingEvents;
    private final Queries queries;
    private final PendingQueries pendingQueries;
    private final OutgoingQueries outgoingQueries;
    private final KeyQueries keyQueries;
    private final MergeDetector mergeDetector;
    private final ViewComparison views;
    private final CallQueries callQueries;
    private final NameVote nameVote;
    private final Broadcasts broadcasts;
    private final MemberLifecycle lifecycle;
    private final Announcer announcer;
    private final DirectAnnouncer directAnnouncer;
    private final SerfDelegate delegate;
    private final MemberlistNode memberlist;
    private final CompositeDelegate delegates;
    private final MemberlistMetrics metrics;
    private final AttachmentTracker attachments;
    private final LeaveCheck leaveCheck;
    private final CutOffCheck cutOffCheck;
    private final SnapshotWriter snapshotWriter;
    private final Coordinates coordinates;
    private final Subscriptions.Run listeners;
    private final Map<String, Timer> timers = new HashMap<>();
    private final List<Runnable> awaitLeft = new ArrayList<>();
    private final List<Runnable> awaitShutdown = new ArrayList<>();
    private Bytes tags;
    private boolean closed;
    private volatile SerfState state = SerfState.ALIVE;

    /**
     * Creates a node that is not started yet.
     *
     * @param watcher notified of changes in the membership layer, before serf
     * @param listeners of the application
     * @param questions receives the queries that this node should answer, on the event loop
     * @param attached the attachments of this node's previous run
     */
    SerfNode(
            SerfConfig config,
            Environment environment,
            EventDelegate watcher,
            MemberlistMetrics reports,
            Members members,
            Outbox outbox,
            Subscriptions.Run listeners,
            Consumer<QueryMessage> questions,
            Map<Attachment.Kind, Attachment> attached) {
        this.config = config;
        this.listeners = listeners;
        this.loop = environment.loop();
        this.members = members;
        this.tags = Tags.encode(config.tags());
        String name = config.memberlist().name();
        SnapshotFile file = config.snapshotFile();
        Snapshot last = file == null ? null : file.snapshot();
        LogLimiter limiter = new LogLimiter(loop);
        RandomGenerator random = environment.random();
        int firstBatch = random.nextInt(Integer.MAX_VALUE);
        Callbacks callbacks = new Callbacks();

        this.memberlist = MemberlistNode.withDispatchedFilters(
                config.memberlist(), environment, callbacks, watcher, outbox, reports);
        memberlist.directNewsReach(versions -> versions.has(Capability.BATCHES));
        MemberlistLayer layer = memberlist.layer();
        this.metrics = layer.metrics();
        this.broadcasts = new Broadcasts(config, layer);
        this.snapshotWriter = new SnapshotWriter(file, outbox);
        this.attachments = new AttachmentTracker(name, environment, layer, outbox::changed, attached);

        this.cutOffCheck = new CutOffCheck(config, loop, members, outbox);
        this.coordinates = new Coordinates(name, members, random, limiter, metrics, cutOffCheck::answered);
        Intents intents = new Intents(
                loop,
                config.recentIntentTimeout().toNanos(),
                config.memberlist().admission().maxMembers());
        this.lifecycle = new MemberLifecycle(
                loop, config, clock, intents, members, outbox, listeners.members, cutOffCheck, callbacks);
        DirectRecipients recipients = new DirectRecipients(config, members);
        this.directAnnouncer = new DirectAnnouncer(config, loop, members, recipients, layer);
        this.announcer = new Announcer(loop, config, clock, members, lifecycle, broadcasts, directAnnouncer);

        this.userEvents = new UserEvents(config.eventBuffer(), limiter, listeners.events::admits, this::received);
        this.eventSender = new EventSender(
                config, loop, members, recipients, layer, limiter, firstBatch, random, this::sendMoreEvents);
        this.outgoingEvents = new OutgoingEvents(
                loop,
                userEvents,
                this::eventsMustWait,
                layer,
                recipients,
                eventSender,
                broadcasts,
                config.maxQueueDepth());
        this.batches = new IncomingBatches(
                loop, userEvents, listeners.events::areBusy, members, recipients, layer.direct(), broadcasts);

        this.queries = new Queries(
                name,
                loop,
                random,
                members,
                config.queryBuffer(),
                limiter,
                this::acknowledge,
                snapshotWriter.recording(this::receivedInternal),
                snapshotWriter.recording(query -> received(query, questions)));
        this.pendingQueries = new PendingQueries(loop, metrics::answerRepeated);
        this.outgoingQueries =
                new OutgoingQueries(config, members, random, layer, queries, broadcasts, pendingQueries, limiter);
        this.keyQueries = new KeyQueries(
                config.keys(), config.memberlist().framing()::isProtected, loop, outgoingQueries::answer);
        this.nameVote = new NameVote(name, loop, members, this::ask, outgoingQueries::answer, this::useName);
        boolean measures = reports != MemberlistMetrics.NONE;
        this.views =
                new ViewComparison(config, loop, members, random, outgoingQueries, memberlist::healthScore, measures);
        this.callQueries = new CallQueries(members, outgoingQueries, layer, limiter);
        this.mergeDetector = new MergeDetector(loop, members, query -> ask(query, result -> {}), layer);
        this.leaveCheck = new LeaveCheck(loop, clock, members, outgoingQueries::send);

        boolean hasMissedEvents = last != null && !last.members().isEmpty();
        this.delegate = new SerfDelegate(
                () -> tags,
                clock,
                members,
                lifecycle,
                userEvents,
                queries,
                pendingQueries,
                broadcasts,
                eventSender,
                batches,
                directAnnouncer,
                mergeDetector,
                outgoingQueries::send,
                attachments::receive,
                metrics,
                config.replayEvents() || hasMissedEvents);
        this.delegates = MergeFilter.delegates(config)
                .withNode(delegate)
                .withEvents(lifecycle)
                .withConflict((member, other) -> {
                    lifecycle.claimed(member);
                    nameVote.conflict(member, other);
                })
                .withPing(coordinates);
        if (file != null && last != null) {
            resume(last);
            file.measure(
                    nanos -> Tasks.executeUnlessClosed(loop, () -> metrics.snapshotAppended(nanos)),
                    nanos -> Tasks.executeUnlessClosed(loop, () -> metrics.snapshotCompacted(nanos)));
        }
    }

    /** Continues where the previous run of this node ended (section 6.11). */
    private void resume(Snapshot last) {
        clock.witness(last.memberTime());
        userEvents.clock().witness(last.eventTime());
        userEvents.joined(last.eventTime() + 1);
        queries.resume(last.queryTime());
        last.members().forEach(memberlist::lookFor);
        last.lost()
                .forEach(lost -> memberlist
                        .layer()
                        .lookForLost(lost, last.lostSince(lost).orElseGet(loop::calendarTime)));
    }

    /**
     * Creates a node that is not started yet and has no listeners. For simulators and other tools that inspect a node; applications use
     * {@link Serf}.
     *
     * @param config the settings
     * @param environment the node's event loop, transport and dispatcher
     * @param watcher notified of each change in the membership layer, on the event loop and before serf; must neither block nor throw
     * @return the node
     */
    public static SerfNode watched(SerfConfig config, Environment environment, EventDelegate watcher) {
        return watched(config, environment, watcher, event -> {});
    }

    /**
     * Like {@link #watched(SerfConfig, Environment, EventDelegate)}, with a listener for user events.
     *
     * @param config the settings
     * @param environment the node's event loop, transport and dispatcher
     * @param watcher notified of each change in the membership layer, on the event loop and before serf; must neither block nor throw
     * @param events receives each user event; called by the dispatcher
     * @return the node
     */
    public static SerfNode watched(
            SerfConfig config, Environment environment, EventDelegate watcher, Consumer<UserEvent> events) {
        Members members = new Members(config.memberlist().name());
        Outbox outbox = new Outbox(environment.loop(), environment.dispatcher(), members::publish);
        Subscriptions subscriptions = new Subscriptions(List.of());
        subscriptions.onEvent(events);
        SerfNode node = new SerfNode(
                config,
                environment,
                watcher,
                MemberlistMetrics.NONE,
                members,
                outbox,
                subscriptions.connect(config, environment.loop(), outbox, () -> {}, () -> {}),
                query -> {},
                Map.of());
        if (config.snapshotFile() != null) {
            outbox.onPublished(() -> environment.loop().execute(node::published));
        }
        return node;
    }

    /**
     * Adds a listener to a {@link #watched} node, as {@link Serf#subscribe(Coalescing, Consumer)} does. To be called before the start.
     *
     * @param periods how long to collect changes
     * @param listener gets at least one event; called by the dispatcher
     */
    public void subscribe(Coalescing periods, Consumer<List<MemberEvent>> listener) {
        listeners.subscribe(periods, listener);
    }

    /**
     * The settings.
     *
     * @return the settings the node was created with
     */
    public SerfConfig config() {
        return config;
    }

    /**
     * The membership layer.
     *
     * @return the same object for the whole life of this node, which also starts it, makes it leave and shuts it down
     */
    public MemberlistNode memberlist() {
        return memberlist;
    }

    /**
     * The members as applications see them. Must not be called before the step in which the node starts has ended.
     *
     * @return the same object until they change
     */
    public NamedList<Member> members() {
        return members.view().members();
    }

    /**
     * Returns the internal state.
     *
     * @return a snapshot
     */
    public SerfInspection inspect() {
        List<SerfInspection.KnownMember> known = new ArrayList<>(members.size());
        for (MemberRow row : members.rows()) {
            known.add(new SerfInspection.KnownMember(row.name, row.status(), row.statusTime(), row.mayBeLeave()));
        }
        return new SerfInspection(
                clock.time(), userEvents.clock().time(), queries.clock().time(), known);
    }

    /**
     * The number of serf messages queued for gossip.
     *
     * @return zero or more
     */
    public int queuedBroadcasts() {
        int queued = 0;
        for (Broadcasts.Kind kind : Broadcasts.Kind.values()) {
            queued += broadcasts.depth(kind);
        }
        return queued;
    }

    /** See {@link Serf#queues}. */
    QueueLengths queues() {
        return new QueueLengths(
                memberlist.inspect().queuedBroadcasts() - queuedBroadcasts(),
                broadcasts.depth(Broadcasts.Kind.INTENT),
                broadcasts.depth(Broadcasts.Kind.QUERY),
                broadcasts.depth(Broadcasts.Kind.EVENT));
    }

    /** Sends queries, and answers to those of other nodes. */
    OutgoingQueries queries() {
        return outgoingQueries;
    }

    /** Follows the attachments of the members, once it is told of the published members. */
    AttachmentTracker attachments() {
        return attachments;
    }

    /** Compares what the members know. */
    ViewComparison views() {
        return views;
    }

    /** Asks the members about their calls, and answers them. */
    CallQueries callQueries() {
        return callQueries;
    }

    /**
     * The number of queries of this node that have not ended.
     *
     * @return zero or more, including a vote on the node's own name
     */
    public int openQueries() {
        return pendingQueries.size();
    }

    /**
     * Whether this node remembers a user event, for simulators, tests and support.
     *
     * @param time the event's Lamport time
     * @return false if it was never received, or if it has been evicted by later ones
     */
    public boolean remembersEvent(long time) {
        return userEvents.remembers(time);
    }

    /** The node's life cycle state. May be called from any thread. */
    SerfState state() {
        return state;
    }

    /**
     * The position of a member in the network. May be called from any thread.
     *
     * @param name the member's name
     * @return its last known position; null if it is unknown
     */
    @Nullable
    public Coordinate coordinate(String name) {
        return coordinates.of(name);
    }

    /** Why this node does not use its name; null if it does. May be called from any thread. */
    @Nullable
    NameConflict nameConflict() {
        return nameVote.lost();
    }

    /** Must be called each time the members have been published. */
    void published() {
        snapshotWriter.published(
                members, memberlist::lostMembers, memberlist.layer()::lostSince, clock.time() - 1, userEvents.past());
    }

    /** Announces this node and starts all periodic tasks. */
    public void start() {
        memberlist.start(this::announceJoin);
        every(config.reapInterval(), "reap", this::reap);
        every(config.reapInterval(), "check leaving members", leaveCheck::check);
        every(config.reapInterval(), "check whether cut off", cutOffCheck::check);
        every(config.queueCheckInterval(), "check queues", this::checkQueues);
    }

    /**
     * Joins the given nodes. If any of them answers, announces this node to the cluster.
     *
     * @param seeds as for {@link MemberlistNode#join}
     * @param done receives the result
     */
    public void join(List<String> seeds, Consumer<JoinResult> done) {
        memberlist.join(seeds, result -> {
            if (result.contacted() > 0) {
                announceJoin();
            }
            done.accept(result);
        });
    }

    /**
     * Replaces this node's tags.
     *
     * @param encoded the new tags, encoded by {@link Tags#encode}
     * @param done called when the other members should know them
     */
    public void setTags(Bytes encoded, Runnable done) {
        setTags(encoded, true, done);
    }

    /** @param direct whether each member is sent a packet of its own, besides the gossip */
    void setTags(Bytes encoded, boolean direct, Runnable done) {
        if (encoded.equals(tags)) {
            done.run();
            return;
        }
        Bytes before = tags;
        tags = encoded;
        try {
            memberlist.updateMeta(config.broadcastTimeout(), done);
            views.announced(metrics);
            if (direct) {
                directAnnouncer.announce();
            }
        } catch (ConfigurationException e) {
            tags = before;
            throw e;
        }
    }

    /**
     * Sends a user event.
     *
     * @param name the event's name
     * @param payload the event's data, possibly empty
     * @param coalesce whether it replaces earlier events with this name
     * @param sent receives null when all members should have it, or why one does not have it
     * @throws IllegalArgumentException if it is too long
     * @throws RejectedExecutionException if too many events are waiting to be sent
     */
    public void sendEvent(String name, Bytes payload, boolean coalesce, Consumer<@Nullable String> sent) {
        outgoingEvents.send(name, payload, coalesce, sent);
    }

    List<String> awaitedMembers() {
        return eventSender.awaitedMembers();
    }

    /**
     * Sends a query.
     *
     * @param query the question
     * @param listener receives each answer and the name of its member
     * @param done receives the result
     * @throws IllegalArgumentException if it is too long, or an expression is malformed
     */
    public void query(Query query, BiConsumer<String, Bytes> listener, Consumer<QueryResult> done) {
        outgoingQueries.send(query, listener, done);
    }

    /** Sends an internal query, unless the node is leaving. */
    private void ask(Query query, Consumer<QueryResult> done) {
        if (state == SerfState.ALIVE) {
            outgoingQueries.send(query, (member, answer) -> {}, done);
        }
    }

    private void useName(@Nullable NameConflict conflict) {
        memberlist.useName(conflict == null);
        if (conflict == null) {
            announceJoin();
        } else {
            listeners.conflicts.accept(conflict);
        }
    }

    /** Declares that a member is gone. */
    void forceLeave(String name, boolean prune, Runnable done) {
        announcer.announceLeave(name, prune, done);
    }

    /**
     * Leaves unless the node has left already (section 6.8).
     *
     * @param done called when the other members should know, or when this node is closed
     */
    public void leave(Runnable done) {
        if (state == SerfState.LEFT || state == SerfState.SHUTDOWN) {
            done.run();
            return;
        }
        awaitLeft.add(done);
        if (state == SerfState.LEAVING) {
            return;
        }
        state = SerfState.LEAVING;
        memberlist.stopRejoining();
        if (nameVote.lost() != null) {
            // An intent would make the node leave that has the name, and no member probes this one.
            memberlist.leave(Duration.ZERO, this::hasLeft);
            return;
        }
        boolean alone = !members.othersPresent();
        announcer.announceOwnLeave(() -> {
            if (state != SerfState.LEAVING) {
                return;
            }
            memberlist.leave(config.broadcastTimeout(), () -> {
                // Without other members, there are no probes to answer.
                long answerNanos = alone ? 0 : config.leavePropagateDelay().toNanos();
                loop.schedule(answerNanos, this::hasLeft);
            });
            directAnnouncer.left();
        });
    }

    /**
     * Closes the node without leaving.
     *
     * @param done called when the address is free again
     */
    public void shutdown(Runnable done) {
        if (closed) {
            done.run();
            return;
        }
        awaitShutdown.add(done);
        if (state == SerfState.SHUTDOWN) {
            return;
        }
        state = SerfState.SHUTDOWN;
        timers.values().forEach(Timer::cancel);
        pendingQueries.close();
        queries.close();
        eventSender.close();
        directAnnouncer.close();
        batches.close();
        runAll(awaitLeft);
        memberlist.shutdown(() -> {
            closed = true;
            runAll(awaitShutdown);
        });
    }

    private boolean received(UserEvent event) {
        metrics.userEventReceived();
        return listeners.events.accept(event);
    }

    private void received(QueryMessage query, Consumer<QueryMessage> application) {
        metrics.queryReceived();
        application.accept(query);
    }

    private void receivedInternal(QueryMessage query) {
        mergeDetector.receive(query);
        keyQueries.receive(query);
        nameVote.receive(query);
        views.receive(query);
        callQueries.receive(query);
    }

    private void acknowledge(QueryMessage query, Bytes ack) {
        outgoingQueries.acknowledge(query, ack);
    }

    private void reap() {
        lifecycle.reap(loop.nanoTime());
        lifecycle.reapSurplus(name -> memberlist.node(name) != null);
    }

    private void checkQueues() {
        int intents = broadcasts.depth(Broadcasts.Kind.INTENT);
        int waitingQueries = broadcasts.depth(Broadcasts.Kind.QUERY);
        metrics.messagesQueued(intents, waitingQueries, broadcasts.depth(Broadcasts.Kind.EVENT));
        broadcasts.check(members.size());
    }

    private void hasLeft() {
        if (state == SerfState.LEAVING) {
            state = SerfState.LEFT;
            directAnnouncer.close();
            log.info("Left the cluster");
            runAll(awaitLeft);
        }
    }

    private void announceJoin() {
        if (state == SerfState.ALIVE && nameVote.lost() == null) {
            announcer.announceJoin();
            directAnnouncer.announce();
        }
    }

    /** Before the join, this node knows neither the members nor their time, and they would take its events for old ones. */
    private boolean eventsMustWait() {
        return listeners.events.areBusy() || (!delegate.hasJoined() && memberlist.isJoining());
    }

    private void sendMoreEvents() {
        outgoingEvents.sendMore();
    }

    private void every(Duration interval, String what, Runnable task) {
        if (interval.isZero()) {
            return;
        }
        timers.put(what, loop.schedule(interval.toNanos(), () -> {
            every(interval, what, task);
            task.run();
        }));
    }

    private static void runAll(List<Runnable> tasks) {
        List<Runnable> now = new ArrayList<>(tasks);
        tasks.clear();
        now.forEach(Runnable::run);
    }

    /** Lets memberlist and the rules about members reach the components that are created after them. */
    private final class Callbacks implements MemberlistLayer.UpperLayer, MemberLifecycle.Owner {
        @Override
        public CompositeDelegate delegates() {
            return delegates;
        }

        @Override
        public Bytes page(Bytes fingerprint) {
            return attachments.get(fingerprint);
        }

        @Override
        public boolean keepsPages(String member) {
            return attachments.isKeptBy(member);
        }

        @Override
        public boolean isStaying() {
            return state == SerfState.ALIVE;
        }

        @Override
        public void refuteLeave() {
            announceJoin();
        }

        @Override
        public void joined(MemberRow row) {
            directAnnouncer.joined(row);
        }

        @Override
        public void leaves(MemberRow row) {
            leaveCheck.leaves(row);
        }

        @Override
        public void left(String name) {
            memberlist.dismiss(name);
        }

        @Override
        public void flapped() {
            metrics.memberFlapped();
        }
    }
}
