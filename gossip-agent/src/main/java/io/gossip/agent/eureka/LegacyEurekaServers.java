package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toMap;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.Poller;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Eureka servers that the agents replace. Clients move one by one, and those on either side must find those on the
 * other. So the agent fetches the servers' instances, and repeats there what its own clients ask of it.
 *
 * <p>An operator may set or end an override on either side. The agent passes its own on, and takes over each change that it notices on
 * the servers. It does not take over their state, which would undo a change that has not reached them.
 *
 * <p>An agent learns of an override on the servers within about 30 s. It does not learn of other changes that an
 * operator makes there to a client that has moved. So requests that change metadata or deregister an instance belong at
 * an agent, which handles them for the instances of both sides. While no server answers, the agent uses their last
 * list.
 */
final class LegacyEurekaServers implements AutoCloseable {

    /** Metadata by which agents recognise their own instances in a server's answer, where they may be outdated. */
    static final String MARK = "gossip-agent";

    private static final Logger log = LoggerFactory.getLogger(LegacyEurekaServers.class);
    private static final Duration BETWEEN_FETCHES = Duration.ofSeconds(2);
    private static final byte[] NOTHING = {};

    private final ServerClient servers;
    private volatile @Nullable Poller fetching;

    /** One thread keeps the requests of a client in order. */
    private final ThreadPoolExecutor forwarding =
            DaemonThreadFactory.executor("gossip-eureka-forward", 1, Leases.MAX_INSTANCES);

    /** The overrides that the servers were last seen to have for the agents' instances. Only used by the forwarding thread. */
    private final Map<Key, Status> overrides = new HashMap<>();

    /** Only used by the forwarding thread. */
    private final Map<Key, Requests> unsent = new HashMap<>();

    /** The latest request for the status of an instance that waits for the forwarding thread. */
    private final Map<Key, Object> queued = new ConcurrentHashMap<>();

    private final RateLimitedLog complaints = new RateLimitedLog(log);
    private volatile Consumer<Instance> overridden = copy -> {};
    private volatile List<Instance> instances = List.of();
    private volatile boolean asked;
    private volatile boolean answered;
    private byte[] lastAnswer = NOTHING;
    private Map<Key, Status> listedOverrides = Map.of();

    LegacyEurekaServers(List<String> urls) {
        this.servers = new ServerClient(urls);
    }

    /** @param overridden gets the servers' copy of an agent's instance when its override has changed there */
    void start(Consumer<Instance> overridden) {
        this.overridden = overridden;
        if (!servers.isEmpty()) {
            // Tomcat would report a thread that a request starts as a leak.
            forwarding.allowCoreThreadTimeOut(false);
            forwarding.prestartCoreThread();
            fetching = new Poller("gossip-eureka-fetch", BETWEEN_FETCHES, this::fetch);
        }
    }

    /** Whether the first fetch has ended, or there are no servers. */
    boolean wereAsked() {
        return asked || servers.isEmpty();
    }

    /** Whether a fetch has succeeded, or there are no servers. */
    boolean haveAnswered() {
        return answered || servers.isEmpty();
    }

    /** The instances that registered with the servers themselves; the same list until they change. */
    List<Instance> instances() {
        return instances;
    }

    /** Drops instances that have moved to an agent, since a server that is switched off would never do so. */
    synchronized void forget(Predicate<Instance> moved) {
        if (instances.stream().anyMatch(moved)) {
            instances = instances.stream().filter(moved.negate()).toList();
        }
    }

    void fetch() {
        try {
            byte[] answer = servers.send("GET", "apps/", NOTHING);
            if (answer == null) {
                throw new IOException("status 404; the URL usually ends with /eureka/");
            }
            if (!Arrays.equals(answer, lastAnswer)) {
                List<Instance> found = read(InstanceReader.parse(answer));
                synchronized (this) {
                    instances = found.stream()
                            .filter(not(LegacyEurekaServers::isCopy))
                            .toList();
                }
                listedOverrides = found.stream()
                        .filter(LegacyEurekaServers::isCopy)
                        .collect(toMap(Instance::key, Instance::override, (one, other) -> one));
                lastAnswer = answer;
            }
            Map<Key, Status> listed = listedOverrides;
            forward(() -> {
                List.copyOf(unsent.values()).forEach(this::attempt);
                followOverrides(listed);
            });
            answered = true;
        } catch (IOException | RuntimeException e) {
            complaints.warn(
                    "fetch",
                    "Cannot fetch from the Eureka servers, so their last answer stays in use. If they are switched off, remove "
                            + EurekaProperties.PREFIX + ".servers. The cause: " + e.getMessage());
        }
        asked = true;
    }

    private List<Instance> read(JsonNode answer) throws IOException {
        if (!answer.has("applications")) {
            throw new IOException("the answer is not a registry");
        }
        List<Instance> found = new ArrayList<>();
        for (JsonNode application : answer.path("applications").path("application")) {
            for (JsonNode instance : application.path("instance")) {
                try {
                    found.add(InstanceReader.read(instance));
                } catch (RejectedRequestException e) {
                    complaints.warn(
                            "instance",
                            "Ignoring an instance of "
                                    + Printable.of(application.path("name").toString()) + " on the Eureka servers: "
                                    + e.getMessage());
                }
            }
        }
        return List.copyOf(found);
    }

    private static boolean isCopy(Instance instance) {
        return instance.metadata().containsKey(MARK);
    }

    /** A server's list may be 30 s old, so it only tells which instances to ask for. */
    private void followOverrides(Map<Key, Status> listed) throws IOException {
        for (Key key : Stream.concat(listed.keySet().stream(), overrides.keySet().stream())
                .distinct()
                .toList()) {
            if (listed.getOrDefault(key, Status.UNKNOWN) != overrides.getOrDefault(key, Status.UNKNOWN)) {
                changedCopy(key).ifPresent(this::takeOver);
            }
        }
    }

    /** Asks for the servers' copy of an instance, and returns it if its override is not the one that it had before. */
    private Optional<Instance> changedCopy(Key key) throws IOException {
        byte[] answer = servers.send("GET", path(key), NOTHING);
        Optional<Instance> copy = Optional.ofNullable(answer)
                .map(json -> InstanceReader.read(InstanceReader.parse(json).path("instance")))
                .filter(LegacyEurekaServers::isCopy);
        Status now = copy.map(Instance::override).orElse(Status.UNKNOWN);
        Status before = now == Status.UNKNOWN ? overrides.remove(key) : overrides.put(key, now);
        return now == Objects.requireNonNullElse(before, Status.UNKNOWN) ? Optional.empty() : copy;
    }

    void register(Instance instance) {
        forward(() -> post(instance));
    }

    /** Also makes up for a registration that did not get through. */
    void renew(Instance instance) {
        forward(() -> {
            String query = "?status=" + instance.status()
                    + (instance.dirty() == 0 ? "" : "&lastDirtyTimestamp=" + instance.dirty());
            if (servers.send("PUT", path(instance.key()) + query, NOTHING) == null) {
                post(instance);
            }
        });
    }

    /**
     * Passes on a request about an agent's instance.
     *
     * @param rest what follows the instance's id in the URL
     */
    void repeat(String method, Key key, String rest) {
        if (!rest.startsWith("/status")) {
            forward(() -> {
                if (rest.isEmpty()) {
                    unsent.remove(key);
                }
                servers.send(method, path(key) + rest, NOTHING);
            });
            return;
        }
        Object request = new Object();
        queued.put(key, request);
        boolean accepted = forward(() -> {
            try {
                override(method, key, rest);
            } finally {
                queued.remove(key, request);
            }
        });
        if (!accepted) {
            queued.remove(key, request);
        }
    }

    /** An operator's request that is still on its way to the servers will replace the override there, and must not be undone here. */
    private void takeOver(Instance copy) {
        if (!queued.containsKey(copy.key()) && !unsent.containsKey(copy.key())) {
            overridden.accept(copy);
        }
    }

    /** No renewal makes up for a lost override, so the last request for an instance is kept until it gets through. */
    private void override(String method, Key key, String rest) throws IOException {
        if (unsent.containsKey(key) || unsent.size() < Leases.MAX_INSTANCES) {
            unsent.put(key, () -> override(method, key, rest));
        }
        servers.send(method, path(key) + rest, NOTHING);
        unsent.remove(key);
        var unused = changedCopy(key); // so that it is not taken for a change on the servers
    }

    /** Passes on a request about one of {@link #instances}, and waits for the answer. Returns false if the servers do not know it. */
    boolean change(String method, Key key, String rest) {
        try {
            return servers.send(method, path(key) + rest, NOTHING) != null;
        } catch (IOException e) {
            throw new RejectedRequestException(
                    HttpStatus.BAD_GATEWAY,
                    "The instance is registered at the Eureka servers, and none has taken the request: "
                            + e.getMessage());
        }
    }

    boolean has(Key key) {
        return instances.stream().anyMatch(instance -> instance.key().equals(key));
    }

    private void post(Instance instance) throws IOException {
        // It would bring back an override that has just been ended there. The next renewal makes up for it.
        Optional<Instance> changed =
                instance.override() == Status.UNKNOWN ? Optional.empty() : changedCopy(instance.key());
        if (changed.isPresent()) {
            takeOver(changed.get());
            return;
        }
        ObjectNode tree = Format.JSON.tree(instance.withMetadata(Map.of(MARK, "true")));
        if (instance.dirty() == 0) {
            tree.remove("lastDirtyTimestamp"); // or the server takes it for older than what it has
        }
        servers.send(
                "POST", "apps/" + UriUtils.encode(instance.key().app(), UTF_8), Format.JSON.write("instance", tree));
        // The lease is new, and the servers still have the override of an earlier one.
        if (instance.override() == Status.UNKNOWN
                && !unsent.containsKey(instance.key())
                && overrides.remove(instance.key()) != null) {
            changedCopy(instance.key()).ifPresent(this::takeOver);
        }
    }

    private static String path(Key key) {
        return "apps/" + UriUtils.encode(key.app(), UTF_8) + "/" + UriUtils.encode(key.id(), UTF_8);
    }

    private interface Requests {
        void send() throws IOException;
    }

    /** Returns whether the requests will be attempted. */
    private boolean forward(Requests requests) {
        if (servers.isEmpty() || forwarding.isShutdown()) {
            return false;
        }
        try {
            forwarding.execute(() -> attempt(requests));
            return true;
        } catch (RejectedExecutionException e) {
            complaints.warn("forward", "Cannot pass a request on to the Eureka servers: too many are waiting");
            return false;
        }
    }

    private void attempt(Requests requests) {
        try {
            requests.send();
        } catch (IOException | RejectedRequestException e) {
            complaints.warn("forward", "Cannot pass a request on to the Eureka servers: " + e.getMessage());
        }
    }

    /** Requests that wait are still sent, for as long as the process lives. */
    @Override
    public void close() {
        Optional.ofNullable(fetching).ifPresent(Poller::cancel);
        forwarding.shutdown();
    }
}
