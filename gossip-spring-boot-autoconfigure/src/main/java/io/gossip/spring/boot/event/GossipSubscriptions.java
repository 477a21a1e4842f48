package io.gossip.spring.boot.event;

import io.gossip.internal.Internal;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Subscription;
import io.gossip.runtime.UserCode;
import io.gossip.serf.NameConflict;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.ReceivedQuery;
import io.gossip.serf.Serf;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Connects the application with the events and queries of the cluster while it runs: publishes suspicions, {@link GossipUserEvent}s and
 * {@link GossipNameConflictEvent}s, and calls the {@link GossipQueryHandler}s. Each of these calls, and each query that the application sends, is
 * an observation: a timer if the application has metrics, a span if it has tracing.
 */
@Internal
public final class GossipSubscriptions implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(GossipSubscriptions.class);

    /** How many queries may wait for slow handlers. */
    private static final int MAX_QUERIES = 1024;

    /** How many observations of sent queries may wait for slow observation handlers; further ones are not recorded. */
    private static final int MAX_OBSERVATIONS = 4096;

    private final Serf serf;
    private final GossipEventPublisher publisher;
    private final List<GossipQueryHandler> handlers;
    private final Supplier<@Nullable Executor> executors;
    private final ObservationRegistry observations;
    private final Semaphore room = new Semaphore(MAX_QUERIES);
    private final List<Subscription> open = new ArrayList<>();

    /** Queries end on the thread that completes all futures of the node, so observation handlers must not run there. */
    private final ThreadPoolExecutor endings = DaemonThreadFactory.executor("gossip-observations", 1, MAX_OBSERVATIONS);

    private final UserCode observers = new UserCode(System::nanoTime);

    /**
     * Subscribes to nothing before it is started.
     *
     * @param serf reports events and queries
     * @param publisher publishes the events
     * @param handlers answer the queries
     * @param executors provides the application's executor, which runs the handlers; without one, they run on the thread of the event listeners
     * @param observations receives the calls of the handlers and the queries that are sent
     */
    public GossipSubscriptions(
            Serf serf,
            GossipEventPublisher publisher,
            Stream<GossipQueryHandler> handlers,
            Supplier<@Nullable Executor> executors,
            ObservationRegistry observations) {
        this.serf = serf;
        this.publisher = publisher;
        this.handlers = handlers.toList();
        this.executors = executors;
        this.observations = observations;
        endings.setRejectedExecutionHandler(new DiscardPolicy());
    }

    @Override
    public synchronized void start() {
        if (open.isEmpty()) {
            open.add(serf.onSuspicion(new SuspicionEvents(publisher)));
            open.add(serf.onEvent(publisher::inTurn, event -> publisher.publish(GossipUserEvent.of(event))));
            open.add(serf.onNameConflict(this::publish));
            serf.nameConflict().ifPresent(this::publish); // the node has been running since its bean was created
            open.add(serf.observeQueries(this::observe));
            if (!handlers.isEmpty()) {
                Executor own = executors.get();
                Executor executor = own == null ? publisher::inTurn : own;
                handlers.forEach(handler ->
                        open.add(serf.onQuery(handler.queryName(), query -> submit(executor, handler, query))));
            }
        }
    }

    private void submit(Executor executor, GossipQueryHandler handler, ReceivedQuery query) {
        if (!room.tryAcquire()) {
            throw new RejectedExecutionException(MAX_QUERIES + " queries wait for slow handlers");
        }
        try {
            executor.execute(() -> call(handler, query));
        } catch (RejectedExecutionException stopped) {
            room.release();
            throw stopped;
        }
    }

    private void call(GossipQueryHandler handler, ReceivedQuery query) {
        try {
            observation("gossip.query", query.name()).observe(() -> handler.handle(query));
        } catch (RuntimeException e) {
            log.error("The handler of the query '{}' has failed", handler.queryName(), e);
        } finally {
            room.release();
        }
    }

    private BiConsumer<@Nullable QueryResult, @Nullable Throwable> observe(Query query) {
        Observation observation = observation("gossip.query.sent", query.name()).start();
        return (result, failure) -> endings.execute(() -> observers.run("An observation handler", () -> {
            if (failure != null) {
                observation.error(failure);
            }
            observation.stop();
        }));
    }

    private Observation observation(String name, String query) {
        return Observation.createNotStarted(name, observations).lowCardinalityKeyValue("query", query);
    }

    private void publish(NameConflict conflict) {
        publisher.publishLater(GossipNameConflictEvent.of(conflict));
    }

    @Override
    public synchronized void stop() {
        open.forEach(Subscription::close);
        open.clear();
    }

    @Override
    public synchronized boolean isRunning() {
        return !open.isEmpty();
    }

    /**
     * Starts first and stops last, like the publisher, so that no event is missed.
     *
     * @return the lowest phase
     */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }
}
