package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.ServerClient.NO_BODY;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

/**
 * The Eureka servers that the agents replace. Clients move one by one, and those on either side must find those on the
 * other. So the agent fetches the servers' instances, and {@link LeaseReplicator} registers the agent's instances
 * there. While no server answers, the agent uses their last list.
 */
final class LegacyEurekaServers implements LeaseReplicator.Servers, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LegacyEurekaServers.class);
    private static final Duration BETWEEN_FETCHES = Duration.ofSeconds(2);

    private final ServerClient servers;
    private volatile @Nullable Poller fetching;

    /** One thread keeps the requests of a client in order. */
    private final ThreadPoolExecutor forwarding =
            DaemonThreadFactory.executor("gossip-eureka-forward", 1, Leases.MAX_INSTANCES);

    private final RateLimitedLog warnings = new RateLimitedLog(log);
    private volatile Consumer<Map<Key, Status>> afterFetch = listed -> {};
    private volatile List<Instance> instances = List.of();
    private volatile boolean asked;
    private volatile boolean answered;
    private byte[] lastAnswer = NO_BODY;
    private Map<Key, Status> listedOverrides = Map.of();

    LegacyEurekaServers(List<String> urls) {
        this.servers = new ServerClient(urls);
    }

    /** @param afterFetch gets the overrides that the servers list for the agents' instances */
    void start(Consumer<Map<Key, Status>> afterFetch) {
        this.afterFetch = afterFetch;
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
            byte[] answer = servers.send("GET", "apps/", NO_BODY);
            if (answer == null) {
                throw new IOException("status 404; the URL usually ends with /eureka/");
            }
            if (!Arrays.equals(answer, lastAnswer)) {
                List<Instance> found = read(InstanceReader.parse(answer));
                synchronized (this) {
                    instances =
                            found.stream().filter(not(LeaseReplicator::isCopy)).toList();
                }
                listedOverrides = found.stream()
                        .filter(LeaseReplicator::isCopy)
                        .collect(toMap(Instance::key, Instance::override, (one, other) -> one));
                lastAnswer = answer;
            }
            afterFetch.accept(listedOverrides);
            answered = true;
        } catch (IOException | RuntimeException e) {
            warnings.warn(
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
                    warnings.warn(
                            "instance",
                            "Ignoring an instance of "
                                    + Printable.of(application.path("name").toString()) + " on the Eureka servers: "
                                    + e.getMessage());
                }
            }
        }
        return List.copyOf(found);
    }

    /** Passes on a request about one of {@link #instances}, and waits for the answer. Returns false if the servers do not know it. */
    boolean change(String method, Key key, String rest) {
        try {
            return servers.send(method, key.path() + rest, NO_BODY) != null;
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

    @Override
    public boolean isEmpty() {
        return servers.isEmpty();
    }

    @Override
    public byte @Nullable [] send(String method, String path, byte[] body) throws IOException {
        return servers.send(method, path, body);
    }

    @Override
    public void execute(Runnable task) {
        try {
            forwarding.execute(task);
        } catch (RejectedExecutionException e) {
            if (!forwarding.isShutdown()) {
                warnings.warn("forward", "Cannot pass a request on to the Eureka servers: too many are waiting");
            }
        }
    }

    /** Requests that wait are still sent, for as long as the process lives. */
    @Override
    public void close() {
        Optional.ofNullable(fetching).ifPresent(Poller::cancel);
        forwarding.shutdown();
    }
}
