package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.SeedAddress;
import io.gossip.transport.Resolver;
import io.gossip.wire.Address;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Joins a cluster: resolves every seed and exchanges state with every address found (protocol reference, section 16.2).
 *
 * <p>memberlist contacts one address after another. Here a few are contacted in parallel, so that one that does not
 * answer does not delay the others.
 */
public final class Joiner {

    /** How an address is contacted. */
    public interface Exchange {

        /**
         * Contacts one address.
         *
         * @param done receives null, or the reason for the failure
         */
        void with(InetSocketAddress address, Consumer<@Nullable String> done);
    }

    private static final int SIDE_BY_SIDE = 8;

    private final Resolver resolver;
    private final Exchange exchange;
    private final int defaultPort;
    private final boolean requireNodeNames;

    public Joiner(Resolver resolver, Exchange exchange, int defaultPort, boolean requireNodeNames) {
        this.resolver = resolver;
        this.exchange = exchange;
        this.defaultPort = defaultPort;
        this.requireNodeNames = requireNodeNames;
    }

    /**
     * Contacts all seeds.
     *
     * @param needless called immediately before an address is contacted; true skips it
     * @param done receives the result once every address has answered or failed
     */
    public void join(Collection<SeedAddress> seeds, Predicate<InetSocketAddress> needless, Consumer<JoinResult> done) {
        join(seeds, needless, exchange, done);
    }

    /**
     * Contacts all seeds in a different way.
     *
     * @param needless called immediately before an address is contacted; true skips it
     * @param done receives the result once every address has answered or failed
     */
    void join(
            Collection<SeedAddress> seeds,
            Predicate<InetSocketAddress> needless,
            Exchange exchange,
            Consumer<JoinResult> done) {
        new Attempt(exchange, needless, done).resolve(seeds);
    }

    public int defaultPort() {
        return defaultPort;
    }

    private final class Attempt {

        private final Exchange exchange;
        private final Predicate<InetSocketAddress> needless;
        private final Consumer<JoinResult> done;
        private final Set<InetSocketAddress> found = new LinkedHashSet<>();
        private final Queue<InetSocketAddress> waiting = new ArrayDeque<>();
        private final List<String> failures = new ArrayList<>();
        private int unresolved;
        private int running;
        private int contacted;

        Attempt(Exchange exchange, Predicate<InetSocketAddress> needless, Consumer<JoinResult> done) {
            this.exchange = exchange;
            this.needless = needless;
            this.done = done;
        }

        void resolve(Collection<SeedAddress> seeds) {
            unresolved = seeds.size();
            for (SeedAddress seed : seeds) {
                if (requireNodeNames && seed.name() == null) {
                    failures.add(seed + ": needs the form name/host:port, because requireNodeNames is set");
                    unresolved--;
                    continue;
                }
                resolver.resolveSeed(seed.host(), seed.port(), new Resolver.SeedCallback() {
                    @Override
                    public void resolved(List<InetSocketAddress> addresses) {
                        addresses.forEach(address -> found(address));
                        unresolved--;
                        proceed();
                    }

                    @Override
                    public void failed(Throwable cause) {
                        failures.add(seed + ": cannot resolve the name: " + cause.getMessage());
                        unresolved--;
                        proceed();
                    }
                });
            }
            proceed();
        }

        private void found(InetSocketAddress address) {
            if (found.add(address)) {
                waiting.add(address);
            }
        }

        private void proceed() {
            while (running < SIDE_BY_SIDE) {
                InetSocketAddress address = waiting.poll();
                if (address == null) {
                    break;
                }
                if (needless.test(address)) {
                    continue;
                }
                running++;
                exchange.with(address, failure -> {
                    running--;
                    if (failure == null) {
                        contacted++;
                    } else {
                        failures.add(Address.of(address) + ": " + failure);
                    }
                    proceed();
                });
            }
            if (unresolved == 0 && running == 0) {
                unresolved = -1; // report the result only once
                done.accept(new JoinResult(contacted, failures));
            }
        }
    }
}
