package io.gossip.memberlist.internal.content;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.report.BadInput;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends and fetches pages over streams (serf protocol reference, section 3.13). */
public final class PageExchange implements Pages, Downloads.User {

    private final MemberlistConfig config;
    private final MemberTable table;
    private final Downloads downloads;
    private final BadInput badInput;
    private @Nullable Store store;

    public PageExchange(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            Supplier<StreamClient> streams,
            BadInput badInput) {
        this.config = config;
        this.table = table;
        this.downloads = new Downloads(config, loop, streams, this);
        this.badInput = badInput;
    }

    @Override
    public void serve(Store pages) {
        store = pages;
    }

    /** The page, or no bytes if it is not here. */
    public Bytes get(Bytes fingerprint) {
        return store == null ? Bytes.EMPTY : store.get(fingerprint);
    }

    @Override
    public void want(Bytes fingerprint, List<InetSocketAddress> sources) {
        downloads.want(fingerprint, sources);
    }

    @Override
    public void await(Bytes fingerprint, Consumer<Bytes> then) {
        downloads.await(fingerprint, then);
    }

    @Override
    public void fetch() {
        downloads.fetch();
    }

    @Override
    public void rejected(InetSocketAddress owner, WireException why) {
        badInput.rejected(owner, why);
    }

    @Override
    public @Nullable InetSocketAddress anyMember() {
        List<MemberEntry> members = table.select(
                1,
                entry -> entry.state() == NodeState.ALIVE
                        && store != null
                        && store.isKeptBy(entry.name)
                        && !entry.name.equals(config.name()));
        return members.isEmpty() ? null : members.get(0).address().socketAddress();
    }

    /** Callers do not see an instance before its page has arrived. */
    @Override
    public boolean isInAHurry() {
        return true;
    }

    /** Pages that this node does not wait for are dropped. */
    @Override
    public void arrived(Bytes fingerprint, Bytes page) {}

    public void stop() {
        downloads.stop();
    }
}
