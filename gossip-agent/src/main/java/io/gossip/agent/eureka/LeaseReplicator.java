package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.ServerClient.NO_BODY;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.runtime.Printable;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a copy of each lease on the legacy Eureka servers, so that their clients find the instances that have moved.
 * Thread-safe.
 *
 * <p>A queued task names a lease and reads it when it runs. A registration carries the override, so an outdated one
 * would bring back an override that has ended meanwhile.
 *
 * <p>An operator may set or end an override on either side. The agent passes its own requests on, and takes over each
 * change that it notices on the servers, within about 30 s. It does not take over their state, which would undo a
 * request that another agent is still passing on. Eureka has no conditional request, so the order of two changes is
 * only kept if the first one has reached the servers before the operator makes the second.
 *
 * <p>The agent does not learn of other changes that an operator makes to a copy. So requests that change metadata or
 * deregister an instance belong at an agent, which handles them for the instances of both sides.
 */
final class LeaseReplicator {

    interface Servers {

        boolean isEmpty();

        /** Returns the body of the answer, or null for status 404. */
        byte @Nullable [] send(String method, String path, byte[] body) throws IOException;

        /** Runs the tasks one after the other, on the forwarding thread. Drops a task if too many are waiting. */
        void execute(Runnable task);
    }

    /** Metadata by which agents recognise their own instances in a server's answer, where they may be outdated. */
    private static final String MARK = "gossip-agent";

    /** Compared by identity, since an operator may repeat a request. */
    private static final class StatusRequest {
        final String method;
        final String rest;
        final long earlierFailures;

        StatusRequest(String method, String rest, long earlierFailures) {
            this.method = method;
            this.rest = rest;
            this.earlierFailures = earlierFailures;
        }
    }

    private final Servers servers;
    private final Leases leases;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(LeaseReplicator.class));

    /** The operator's last request for each instance, until the servers have it. No renewal makes up for a lost one. */
    private final Map<Key, StatusRequest> pending = new ConcurrentHashMap<>();

    /** The overrides that the copies were last seen to have. Only used by the forwarding thread. */
    private final Map<Key, Status> seen = new HashMap<>();

    private final AtomicLong failures = new AtomicLong();

    LeaseReplicator(Servers servers, Leases leases) {
        this.servers = servers;
        this.leases = leases;
    }

    static boolean isCopy(Instance instance) {
        return instance.metadata().containsKey(MARK);
    }

    void register(Key key) {
        forward(() -> post(key));
    }

    /** Also makes up for a registration that did not get through. */
    void renew(Key key) {
        forward(() -> {
            Instance instance = leased(key);
            if (instance != null) {
                String query = "?status=" + instance.status()
                        + (instance.dirty() == 0 ? "" : "&lastDirtyTimestamp=" + instance.dirty());
                if (servers.send("PUT", key.path() + query, NO_BODY) == null) {
                    post(key);
                }
            }
        });
    }

    void cancel(Key key) {
        pending.remove(key);
        forward(() -> servers.send("DELETE", key.path(), NO_BODY));
    }

    /**
     * Makes an operator's change to a lease, and passes the request on. Returns false if there is no lease.
     *
     * @param rest what follows the instance's id in the URL
     */
    synchronized boolean change(String method, Key key, String rest, UnaryOperator<Instance> change) {
        if (!leases.change(key, change)) {
            return false;
        }
        if (!rest.startsWith("/status")) {
            forward(() -> servers.send(method, key.path() + rest, NO_BODY));
        } else if (!servers.isEmpty()) {
            if (pending.size() >= Leases.MAX_INSTANCES) { // the servers may be switched off for good
                pending.keySet().removeIf(earlier -> leased(earlier) == null);
            }
            pending.put(key, new StatusRequest(method, rest, failures.get()));
            forward(() -> deliver(key));
        }
        return true;
    }

    /**
     * Must be called after each fetch from the servers.
     *
     * @param listed the copies' overrides in the list, which may be 30 s old and only tells which copies to read
     */
    void reconcile(Map<Key, Status> listed) {
        forward(() -> {
            List.copyOf(pending.keySet()).forEach(key -> attempt(() -> deliver(key)));
            Set<Key> keys = new HashSet<>(listed.keySet());
            keys.addAll(seen.keySet());
            for (Key key : keys) {
                if (listed.getOrDefault(key, Status.UNKNOWN) != seen.getOrDefault(key, Status.UNKNOWN)) {
                    follow(key, readCopy(key));
                }
            }
        });
    }

    private void deliver(Key key) throws IOException {
        StatusRequest request = pending.get(key);
        if (request == null) {
            return;
        }
        if (request.method.equals("DELETE")) {
            endOverride(key, request);
        } else {
            setOverride(key, request);
        }
    }

    /** Stays pending until the agent has read the copy, because it only notices the end of an override it has seen. */
    private void setOverride(Key key, StatusRequest request) throws IOException {
        if (servers.send(request.method, key.path() + request.rest, NO_BODY) == null && leased(key) != null) {
            return; // the copy comes with the next renewal, maybe from an agent that has not heard of the override
        }
        follow(key, readCopy(key)); // takes nothing over yet: the answer may come from a server that lags behind
        pending.remove(key, request);
    }

    /** After an outage, the lease's override may be a later one, from another agent. In doubt, it stays. */
    private void endOverride(Key key, StatusRequest request) throws IOException {
        if (request.earlierFailures != failures.get() && isOverridden(leased(key))) {
            warnings.warn(
                    "end",
                    "The end of the status override of " + Printable.of(key.app() + "/" + key.id())
                            + " did not reach the Eureka servers in time, and the instance has an override again."
                            + " If that is not intended, end it once more");
        } else {
            servers.send(request.method, key.path() + request.rest, NO_BODY);
            seen.remove(key);
        }
        pending.remove(key, request);
    }

    private void post(Key key) throws IOException {
        Instance instance = leased(key);
        Instance copy = null;
        if (isOverridden(instance)) {
            copy = readCopy(key);
            follow(key, copy);
            instance = leased(key);
        }
        if (instance == null || (copy != null && isRedundant(instance, copy))) {
            return;
        }
        ObjectNode tree = Format.JSON.tree(instance.withMetadata(Map.of(MARK, "true")));
        if (instance.dirty() == 0) {
            tree.remove("lastDirtyTimestamp"); // or the server takes it for older than what it has
        }
        // The servers get the lease's override, or a lease without one gets the override that they have kept.
        boolean eitherIsOverridden = isOverridden(instance) || seen.remove(key) != null;
        servers.send("POST", "apps/" + UriUtils.encode(key.app(), UTF_8), Format.JSON.write("instance", tree));
        if (eitherIsOverridden) {
            follow(key, readCopy(key));
        }
    }

    /**
     * Whether a registration would change nothing for callers but the override. That may have ended on the servers,
     * where only another agent has seen it. If it has yet to get there, the agent that took the request delivers it.
     */
    private static boolean isRedundant(Instance instance, Instance copy) {
        return isOverridden(instance)
                && instance.status() == Status.OUT_OF_SERVICE
                && (copy.status() == Status.UNKNOWN ? !isOverridden(copy) : copy.dirty() == instance.dirty());
    }

    /** Eureka does not cache this answer. */
    private @Nullable Instance readCopy(Key key) throws IOException {
        return Optional.ofNullable(servers.send("GET", key.path(), NO_BODY))
                .map(json -> InstanceReader.read(InstanceReader.parse(json).path("instance")))
                .filter(LeaseReplicator::isCopy)
                .orElse(null);
    }

    /** Takes over the copy's override if it has changed, unless a pending request is going to replace it. */
    private synchronized void follow(Key key, @Nullable Instance copy) {
        Status before = seen.getOrDefault(key, Status.UNKNOWN);
        if (copy != null && isOverridden(copy)) {
            seen.put(key, copy.override());
        } else {
            seen.remove(key);
        }
        if (copy != null && copy.override() != before && !pending.containsKey(key)) {
            leases.followOverride(copy);
        }
    }

    private @Nullable Instance leased(Key key) {
        return leases.find(key).map(Lease::instance).orElse(null);
    }

    private static boolean isOverridden(@Nullable Instance instance) {
        return instance != null && instance.override() != Status.UNKNOWN;
    }

    private interface Requests {
        void send() throws IOException;
    }

    private void forward(Requests requests) {
        if (!servers.isEmpty()) {
            servers.execute(() -> attempt(requests));
        }
    }

    private void attempt(Requests requests) {
        try {
            requests.send();
        } catch (IOException | RejectedRequestException e) {
            failures.incrementAndGet();
            warnings.warn("forward", "Cannot pass a request on to the Eureka servers: " + e.getMessage());
        }
    }
}
