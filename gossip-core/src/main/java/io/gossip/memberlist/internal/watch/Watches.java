package io.gossip.memberlist.internal.watch;

import io.gossip.internal.Capability;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.internal.link.SecureStreams;
import io.gossip.memberlist.internal.probe.FailureDetector;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members have a {@link Watch}: those that the application has called lately, if they announce that they
 * hold streams (protocol reference, section 6.11). Other names are remembered too, so that calling them again gives the
 * event loop no task either.
 *
 * <p>The methods of {@link ProcessWatch} may be called from any thread, all others only on the event loop.
 */
public final class Watches implements ProcessWatch {

    /** Further members are not watched until one of these is no longer called. */
    static final int MAX_CALLED = 1_024;

    /** Short enough for firewalls and NAT gateways to remember a connection, and for {@link HeldStreams#PERIOD}. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);

    /** A name is forgotten after this many heartbeats without a call. */
    private static final int IDLE_HEARTBEATS = 10;

    private static final class Called {
        final String name;
        volatile boolean lately = true;
        volatile @Nullable Watch watch;
        int idleHeartbeats;

        Called(String name) {
            this.name = name;
        }
    }

    private final Map<String, Called> names = new ConcurrentHashMap<>();
    private final GoneMembers gone = new GoneMembers();
    private final Probe.Tools node;
    private final EventLoop loop;
    private final Watch.Tools tools;
    private @Nullable Timer heartbeat;
    private volatile boolean stopped;

    public Watches(
            Probe.Tools node,
            FailureDetector detector,
            SecureStreams streams,
            BadInputReporter badInput,
            RandomGenerator random) {
        this.node = node;
        this.loop = node.loop();
        this.tools = new Watch.Tools(node, detector, streams, badInput, gone, random);
    }

    @Override
    public void keep(String member) {
        Called called = names.get(member);
        if (called == null) {
            if (!stopped && names.size() < MAX_CALLED) {
                add(new Called(member));
            }
        } else if (!called.lately) { // most calls only read, so that processors do not compete for the field
            called.lately = true;
        }
    }

    @Override
    public boolean isOpen(String member) {
        Called called = names.get(member);
        Watch watch = called == null ? null : called.watch;
        return watch != null && watch.isOpen();
    }

    @Override
    public boolean isGone(String member) {
        return gone.contains(member);
    }

    @Override
    public long version() {
        return gone.version();
    }

    /** Follows a change in the membership. */
    public void changed(Node member) {
        Called called = names.get(member.name());
        if (called == null) {
            return;
        }
        if (member.state().isMember()) {
            update(called);
        } else {
            forget(called);
        }
    }

    /** Called when a member has answered a probe. */
    public void answered(MemberEntry member, long probeBegunAt) {
        Called called = names.get(member.name);
        Watch watch = called == null ? null : called.watch;
        if (watch != null) {
            watch.answeredProbeBegunAt = probeBegunAt;
        }
    }

    public void stop() {
        stopped = true;
        Tasks.cancel(heartbeat);
        names.values().forEach(this::forget);
    }

    private void add(Called called) {
        if (names.putIfAbsent(called.name, called) == null) {
            try {
                loop.execute(() -> added(called));
            } catch (RejectedExecutionException e) {
                stopped = true;
            }
        }
    }

    private void added(Called called) {
        if (stopped || names.size() > MAX_CALLED) { // several threads may have seen the last free place
            forget(called);
        } else if (names.get(called.name) == called) {
            scheduleHeartbeat();
            update(called);
        }
    }

    private void update(Called called) {
        MemberEntry member = node.table().get(called.name);
        Watch watch = called.watch;
        if (stopped || member == null || !canBeWatched(member)) {
            endWatch(called);
        } else if (watch != null && watch.isAt(member.address())) {
            watch.heardOf();
        } else {
            endWatch(called);
            watch = new Watch(tools, member);
            called.watch = watch;
            watch.connect();
        }
    }

    private boolean canBeWatched(MemberEntry member) {
        return !member.isGone()
                && !member.name.equals(node.config().name())
                && member.versions().has(Capability.HELD_STREAMS);
    }

    private void forget(Called called) {
        names.remove(called.name, called);
        endWatch(called);
    }

    private static void endWatch(Called called) {
        Watch watch = called.watch;
        if (watch != null) {
            watch.stop();
            called.watch = null;
        }
    }

    private void scheduleHeartbeat() {
        if (heartbeat == null && !names.isEmpty()) {
            heartbeat = loop.schedule(HEARTBEAT.toNanos(), this::beat);
        }
    }

    private void beat() {
        heartbeat = null;
        scheduleHeartbeat();
        for (Called called : names.values()) {
            called.idleHeartbeats = called.lately ? 0 : called.idleHeartbeats + 1;
            called.lately = false;
            Watch watch = called.watch;
            if (called.idleHeartbeats >= IDLE_HEARTBEATS) {
                forget(called);
            } else if (watch != null) {
                watch.heartbeat();
            }
        }
    }
}
