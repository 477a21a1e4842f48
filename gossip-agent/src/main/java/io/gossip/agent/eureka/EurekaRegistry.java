package io.gossip.agent.eureka;

import static java.util.stream.Collectors.toSet;

import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceTags;
import io.gossip.serf.MemberStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of one agent.
 *
 * <p>A client replaces its whole copy with what it fetches. So an agent that has just started answers no fetch until it
 * has the leases of another one, or until every client has had the time to renew, be told that it is unknown, and
 * register again.
 */
final class EurekaRegistry {

    static final Duration TICK = Duration.ofMillis(250);

    private static final Logger log = LoggerFactory.getLogger(EurekaRegistry.class);

    private final GossipNode node;
    private final LegacyEurekaServers legacyServers;
    private final Leases leases;
    private final LeaseExchange exchange;
    private final FetchedRegistry listing;
    private final Duration warmUp;
    private final LongSupplier nanoTime;
    private long started;
    private volatile boolean hadCompany;
    private @Nullable AllInstances listed;
    private volatile boolean complete;

    EurekaRegistry(
            GossipNode node,
            Offers offers,
            LegacyEurekaServers legacyServers,
            Duration warmUp,
            LongSupplier nanoTime,
            InstantSource clock) {
        Supplier<String> name = () -> node.serf().self().name(); // changes after a conflict
        this.node = node;
        this.legacyServers = legacyServers;
        this.leases = new Leases(name, offers.cluster()::check, nanoTime, clock);
        this.exchange = new LeaseExchange(name, offers, leases);
        this.listing = new FetchedRegistry(nanoTime, clock);
        this.warmUp = warmUp;
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
    }

    Leases leases() {
        return leases;
    }

    /** Must be called every {@link #TICK}, by one thread. */
    void tick() {
        if (hasStartedAgain()) {
            complete = false;
            started = nanoTime.getAsLong();
        }
        hadCompany = node.serf().members().size() > 1;
        boolean anotherIsComplete = exchange.receive();
        leases.expire();
        legacyServers.forget(leases::hasReplaced);
        if (!complete && (hasWarmedUp() || (anotherIsComplete && legacyServers.haveAnswered() && hasAllMembers()))) {
            complete = true;
            log.info("Answering the fetches of Eureka clients");
        }
        exchange.send(complete);
        update(); // the delta needs the changes that happen while no client asks
    }

    /** A node that was stopped or replaced knows as little as at the start. Members that have merely gone stay in its list. */
    private boolean hasStartedAgain() {
        return hadCompany && node.serf().members().size() == 1;
    }

    private boolean hasWarmedUp() {
        return nanoTime.getAsLong() - started >= warmUp.toNanos() && legacyServers.wereAsked();
    }

    /** The catalog leaves out a member while its metadata is being fetched. */
    private boolean hasAllMembers() {
        Catalog catalog = node.catalog().current();
        Set<String> present = catalog.services().stream()
                .flatMap(service -> catalog.instances(service).stream())
                .map(ServiceInstance::member)
                .collect(toSet());
        return node.serf().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE && !present.contains(member.name()))
                .allMatch(member -> ServiceTags.fromMember(member).isEmpty());
    }

    /** Empty while instances may be missing. */
    Optional<FetchedRegistry> listing() {
        if (!complete || hasStartedAgain()) {
            return Optional.empty();
        }
        update();
        return Optional.of(listing);
    }

    /** The parts stay the same objects until they change, which makes the comparison cheap. */
    private synchronized void update() {
        AllInstances now = new AllInstances(
                legacyServers.instances(),
                leases.snapshot().instances(),
                node.catalog().current());
        if (!now.equals(listed)) {
            listing.update(now.byKey());
        }
        listed = now;
    }
}
