package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.swim.OwnState;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Address;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves this node when its address does not work: its machine has lost the address, or the cluster reaches the node
 * {@linkplain AddressComparison only at another one}. A change of names, routes or interfaces is no reason in itself.
 *
 * <p>A member leaves at the old address before it joins at the new one, because Go nodes ignore a known name at a
 * different address. Its own view of the other nodes remains unchanged in the meantime.
 */
public final class Relocation {

    private static final Logger log = LoggerFactory.getLogger(Relocation.class);

    private static final long REVIEW_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int ANY_PORT = 7946;

    /** Number of gossip intervals that a message needs to reach all nodes. */
    private static final int ROUNDS = 10;

    private final EventLoop loop;
    private final OwnAddress ownAddress;
    private final MemberTable table;
    private final OwnState own;
    private final Reachability reachability;
    private final AddressSearch search;
    private final Joiner.Exchange join;
    private final long leaveNanos;
    private final boolean seeksOthers;
    private Runnable moved = () -> {};
    private @Nullable Timer next;
    private boolean stopped;

    public Relocation(
            MemberlistConfig config,
            EventLoop loop,
            OwnAddress ownAddress,
            MemberTable table,
            OwnState own,
            Reachability reachability,
            AddressSearch search,
            Joiner.Exchange join) {
        this.loop = loop;
        this.ownAddress = ownAddress;
        this.table = table;
        this.own = own;
        this.reachability = reachability;
        this.search = search;
        this.join = join;
        this.seeksOthers = config.rejoin().seeds().stream()
                .anyMatch(seed -> !SeedAddress.parse(seed, ANY_PORT).isLoopback());
        this.leaveNanos = ROUNDS * config.gossip().interval().toNanos();
    }

    /**
     * Whether this node only has a loopback address because the network is not available yet. If its seeds are on other
     * machines, they must not learn this address.
     */
    public boolean startsOnStopgap(Address announced) {
        return seeksOthers
                && ownAddress != OwnAddress.FIXED
                && announced.socketAddress().getAddress().isLoopbackAddress();
    }

    /**
     * Checks the address periodically, unless it is fixed.
     *
     * @param moved called each time after this node has announced another address
     */
    public void start(Runnable moved) {
        this.moved = moved;
        if (ownAddress != OwnAddress.FIXED) {
            reviewIn(REVIEW_NANOS);
        }
    }

    public void stop() {
        stopped = true;
        search.stop();
        Tasks.cancel(next);
    }

    private void reviewIn(long nanos) {
        if (!stopped) {
            next = loop.schedule(Math.max(0, nanos), this::review);
        }
    }

    /** Fetches the news that went to the old address, such as the move of another node on this machine. */
    private void catchUp() {
        table.selectAlive(1, any -> true)
                .forEach(member -> join.with(member.address().socketAddress(), failure -> {}));
        review();
    }

    private void review() {
        ownAddress.review(table.self().address(), this::reviewed);
    }

    private void reviewed(Address address) {
        if (stopped || own.hasLeft()) {
            return;
        }
        Address before = table.self().address();
        if (!address.equals(before)) {
            log.info("The address of this machine has changed: moving from {} to {}", before, address);
            move(address, () -> {});
        } else if (seeksOthers && ownAddress instanceof RoutedAddress machine) {
            long dueAt = loop.nanoTime() + REVIEW_NANOS;
            search.search(
                    machine, found -> found.ifPresentOrElse(this::correct, () -> reviewIn(dueAt - loop.nanoTime())));
        } else {
            reviewIn(REVIEW_NANOS);
        }
    }

    private void correct(AddressComparison.Better better) {
        log.info(
                "The node at {} does not reach this one at {}: moving to {}, which it reaches",
                Address.of(better.helper()),
                table.self().address(),
                better.address());
        // Gossip may not get there: the helper can have a wrong address too.
        move(better.address(), () -> join.with(better.helper(), failure -> {}));
    }

    private void move(Address address, Runnable then) {
        reachability.stop();
        boolean known = table.size() > 1 && !own.isWithdrawn();
        if (known) {
            own.withdraw();
        }
        next = loop.schedule(known ? leaveNanos : 0, () -> {
            next = loop.schedule(REVIEW_NANOS, this::catchUp);
            own.appear(address);
            reachability.moved();
            moved.run();
            then.run();
        });
    }
}
