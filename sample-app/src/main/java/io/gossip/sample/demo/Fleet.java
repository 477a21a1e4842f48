package io.gossip.sample.demo;

import io.gossip.sample.inventory.Condition;
import io.gossip.sample.storefront.OwnProcesses;
import io.gossip.sample.storefront.Timeline;
import io.gossip.sample.storefront.Timeline.Kind;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** The inventory processes that the demo has started. They end with the demo. */
final class Fleet implements OwnProcesses, DisposableBean {

    /** Enough for a demonstration, and few enough for a laptop. */
    static final int MAX_INSTANCES = 6;

    private static final Logger log = LoggerFactory.getLogger(Fleet.class);
    private static final String SERVICE = "inventory";

    private final List<String> command;
    private final Timeline timeline;
    private final PrintStream out;
    private final Duration stopTimeout;
    private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
    private boolean closed;

    /**
     * Creates an empty fleet.
     *
     * @param command command that starts an inventory
     * @param timeline records when processes start and end
     * @param out where to print the output of the processes
     * @param stopTimeout how long to wait for a process to stop before it is killed
     */
    Fleet(List<String> command, Timeline timeline, PrintStream out, Duration stopTimeout) {
        this.command = command;
        this.timeline = timeline;
        this.out = out;
        this.stopTimeout = stopTimeout;
    }

    /** Starts an inventory. Returns empty if the maximum is reached or this process is shutting down. */
    synchronized Optional<OwnProcess> startOne() {
        if (closed || processes.size() >= MAX_INSTANCES) {
            return Optional.empty();
        }
        ChildProcess child = ChildProcess.start(SERVICE, command, out, this::ended);
        processes.put(child.name(), child);
        timeline.add(Kind.STARTED, child.name());
        return Optional.of(view(child));
    }

    /** Stops an inventory gracefully. Returns false if there is none with this name. */
    synchronized boolean stop(String name) {
        ChildProcess child = processes.get(name);
        if (child != null && !child.stopping()) {
            timeline.add(Kind.STOPPED, name);
            child.stop();
        }
        return child != null;
    }

    /** Kills an inventory. Returns false if there is none with this name. */
    synchronized boolean kill(String name) {
        ChildProcess child = processes.get(name);
        if (child != null) {
            timeline.add(Kind.KILLED, name);
            child.kill();
        }
        return child != null;
    }

    /** Makes an inventory sick or well. Returns false if there is none with this name. */
    synchronized boolean change(String name, Condition condition) {
        ChildProcess child = processes.get(name);
        if (child != null && !child.stopping() && child.condition() != condition) {
            timeline.add(kindOf(condition), name);
            child.become(condition);
        }
        return child != null;
    }

    @Override
    public synchronized List<OwnProcess> running() {
        return processes.values().stream().map(Fleet::view).toList();
    }

    /** Stops all inventories at once, while this application shuts down. */
    @EventListener(ContextClosedEvent.class)
    synchronized void stopAll() {
        closed = true;
        processes.values().forEach(ChildProcess::stop);
    }

    @Override
    public void destroy() throws InterruptedException {
        stopAll();
        long deadline = System.nanoTime() + stopTimeout.toNanos();
        for (ChildProcess child : remaining()) {
            if (!child.awaitExit(deadline - System.nanoTime())) {
                log.warn("{} did not stop within {} s; killing it", child.name(), stopTimeout.toSeconds());
                child.kill();
            }
        }
    }

    private synchronized List<ChildProcess> remaining() {
        return List.copyOf(processes.values());
    }

    private synchronized void ended(ChildProcess child, int exitCode) {
        processes.remove(child.name());
        if (child.stopping()) {
            log.info("{} has ended", child.name());
        } else {
            timeline.add(Kind.CRASHED, child.name());
            log.warn("{} ended unexpectedly with exit code {}", child.name(), exitCode);
        }
    }

    private static OwnProcess view(ChildProcess child) {
        return new OwnProcess(child.name(), child.pid(), child.stopping(), child.condition());
    }

    private static Kind kindOf(Condition condition) {
        return switch (condition) {
            case WELL -> Kind.RECOVERED;
            case FAILING -> Kind.FAILING;
            case HANGING -> Kind.HANGING;
            case SLOW -> Kind.SLOW;
        };
    }
}
