package io.gossip.memberlist.internal.link;

import io.gossip.internal.Capability;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.PushPullInterval;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** The members with certificates, as {@link PacketKeys} needs to know them. */
public final class KeyHolders implements PacketKeys.Cluster {

    /** If there are no regular exchanges of state, streams are opened for other reasons. */
    private static final long MIN_EXCHANGE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final Comparator<MemberEntry> BY_NAME = Comparator.comparing(entry -> entry.name);

    private final MemberlistConfig config;
    private final MemberTable table;
    private final Supplier<StreamClient> streams;

    public KeyHolders(MemberlistConfig config, MemberTable table, Supplier<StreamClient> streams) {
        this.config = config;
        this.table = table;
        this.streams = streams;
    }

    static boolean readsDetails(MemberEntry member) {
        return member.versions().readsTls() && member.versions().has(Capability.KEY_DETAILS);
    }

    @Override
    public boolean isFirst() {
        MemberEntry first = table.firstMember();
        return first != null && first.name.equals(config.name());
    }

    @Override
    public int rank() {
        return (int) table.entries().stream()
                .filter(entry -> isHelper(entry) && entry.name.compareTo(config.name()) < 0)
                .count();
    }

    @Override
    public boolean hasOlderRelease() {
        for (MemberEntry entry : table.entries()) {
            if (entry.versions().readsTls() && !readsDetails(entry) && !entry.isGone()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long exchangeNanos() {
        return Math.max(MIN_EXCHANGE_NANOS, PushPullInterval.nanos(config.streams(), table.size()));
    }

    /**
     * Pings two members over TLS. The next one in the alphabet ensures that news reach every member, and a random one
     * that they do so in a logarithmic number of steps.
     */
    @Override
    public void tellOthers() {
        List<MemberEntry> helpers =
                table.entries().stream().filter(this::isHelper).toList();
        helpers.stream()
                .filter(entry -> entry.name.compareTo(config.name()) > 0)
                .min(BY_NAME)
                .or(() -> helpers.stream().min(BY_NAME))
                .ifPresent(next -> {
                    greet(next);
                    table.select(1, entry -> entry != next && isHelper(entry)).forEach(this::greet);
                });
    }

    private boolean isHelper(MemberEntry entry) {
        return entry.state() == NodeState.ALIVE && readsDetails(entry) && !entry.name.equals(config.name());
    }

    private void greet(MemberEntry member) {
        Ping ping = new Ping(0, member.name, null, config.name());
        long timeoutNanos = config.streams().timeout().toNanos();
        streams.get().ping(member.address().socketAddress(), ping, timeoutNanos, answered -> {});
    }
}
