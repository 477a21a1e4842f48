package io.gossip.simulator.internal;

import io.gossip.virtual.VirtualTime;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The truth about one instance of a service: a {@link Pod} itself, or a process that has registered with one. No id is used twice. */
public final class Instance {

    private final VirtualTime time;
    private final String id;
    private final String service;
    private final String member;
    private final InetSocketAddress address;
    private final boolean proxied;

    private long changedAtNanos;
    private boolean serving = true;
    private boolean withdrawn;
    private @Nullable Long leftAtNanos;

    Instance(VirtualTime time, String id, String service, String member, InetSocketAddress address, boolean proxied) {
        this.time = time;
        this.id = id;
        this.service = service;
        this.member = member;
        this.address = address;
        this.proxied = proxied;
        this.changedAtNanos = time.nanoTime();
    }

    /** {@return the id by which catalogs list it} */
    public String id() {
        return id;
    }

    /** {@return the name of its service} */
    public String service() {
        return service;
    }

    /** {@return the name of the member that announces it} */
    public String member() {
        return member;
    }

    /** {@return the address of that member} */
    public InetSocketAddress address() {
        return address;
    }

    /** {@return whether that member is an agent, which offers it for another process} */
    public boolean isProxied() {
        return proxied;
    }

    /** {@return whether callers should call it} */
    public boolean isServing() {
        return serving;
    }

    /** {@return the time since it began or ceased to serve} */
    public Duration unchangedFor() {
        return Duration.ofNanos(time.nanoTime() - changedAtNanos);
    }

    /** {@return whether its member was told to take it back, and was not killed in the middle of that} */
    public boolean isWithdrawn() {
        return withdrawn;
    }

    /** {@return the time since its member reported that the others should know of its withdrawal; empty until then} */
    public Optional<Duration> leftFor() {
        return Optional.ofNullable(leftAtNanos).map(at -> Duration.ofNanos(time.nanoTime() - at));
    }

    void withdraw() {
        withdrawn |= serving;
        end();
    }

    void left() {
        if (leftAtNanos == null) {
            leftAtNanos = time.nanoTime();
        }
    }

    void killed() {
        withdrawn &= leftAtNanos != null;
        end();
    }

    void end() {
        if (serving) {
            serving = false;
            changedAtNanos = time.nanoTime();
        }
    }

    @Override
    public String toString() {
        return id;
    }
}
