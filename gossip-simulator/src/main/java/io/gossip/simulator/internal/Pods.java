package io.gossip.simulator.internal;

import io.gossip.runtime.Subscription;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualTime;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the {@link Pod}s of a simulation have in common: the name of their seeds, all instances that any of them has offered, and what becomes of calls. */
public final class Pods {

    /** The seed of all pods. Like a headless service, it resolves to the hosts that run at the moment. */
    public static final String SEED = "seeds";

    /** The name resolves to this many hosts at most. */
    public static final int SEEDS = 3;

    /** A pod whose name begins with this is a job: a member that neither offers a service nor calls one. */
    public static final String JOB = "job-";

    private final VirtualTime time;
    private final List<LinkRule> obstacles = new ArrayList<>();
    private final Map<InetSocketAddress, Pod> running = new HashMap<>();
    private final Map<String, Instance> instances = new LinkedHashMap<>();

    /**
     * Starts without instances.
     *
     * @param time the clock
     */
    public Pods(VirtualTime time) {
        this.time = time;
    }

    /** {@return all instances that have ever served, the oldest first; unmodifiable} */
    public Collection<Instance> instances() {
        return Collections.unmodifiableCollection(instances.values());
    }

    /**
     * {@return an instance that a catalog lists}
     *
     * @param id its id
     */
    public Instance instance(String id) {
        return Objects.requireNonNull(instances.get(id), () -> "no pod has offered " + id);
    }

    /**
     * Lets calls fail on the links on which a rule blocks or refuses streams.
     *
     * @param rule a rule of the network
     * @return ends this
     */
    public Subscription obstruct(LinkRule rule) {
        obstacles.add(rule);
        return () -> obstacles.remove(rule);
    }

    /** Calls go to addresses, so a successor that offers the same service answers for an instance that has ended. */
    Reply call(InetSocketAddress from, Instance instance) {
        InetSocketAddress to = instance.address();
        for (LinkRule rule : obstacles) {
            if (!rule.streamsPass(from, to) || !rule.streamsPass(to, from) || rule.refusesStream(from, to)) {
                return Reply.OUT_OF_REACH;
            }
        }
        Pod called = running.get(to);
        if (called == null || !called.offers(instance.service())) {
            return Reply.DEAD;
        }
        return called.isPaused() ? Reply.OUT_OF_REACH : Reply.ANSWER;
    }

    void begun(InetSocketAddress address, Pod pod) {
        running.put(address, pod);
    }

    void ended(InetSocketAddress address, Pod pod) {
        running.remove(address, pod);
    }

    void add(Instance instance) {
        instances.put(instance.id(), instance);
    }

    VirtualTime time() {
        return time;
    }
}
