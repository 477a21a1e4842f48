package io.gossip.serf;

import io.gossip.memberlist.internal.Pages;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.serf.internal.Attached;
import io.gossip.serf.internal.Attached.State;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.Attachment.Kind;
import io.gossip.serf.internal.Attachments.Snapshot;
import io.gossip.serf.internal.Page;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the published members, and fetches the attachments that their tags name (serf protocol reference, section 3.13). Membership does
 * not wait for it. Only used on the event loop, except {@link #snapshot()} and {@link #own()}.
 */
final class AttachmentTracker implements Pages.Store {

    /** After this time an attachment counts as missing, and callers use what the tags say. The search goes on. */
    static final Duration AWAITED_FOR = Duration.ofSeconds(3);

    /** How often a search that has ended begins again. */
    private static final Duration REPEAT = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(AttachmentTracker.class);
    private static final List<Kind> KINDS = List.of(Kind.values());

    private record Key(String member, Kind kind) {}

    /** One attachment of one member. */
    private static final class Row {
        private final Key key;
        private Member member;
        private Bytes root;

        /** The last version that was complete; see {@link Attached}. */
        private Map<String, String> tags = Map.of();

        private List<Page> pages = List.of();

        /** The pages of that version, and those of the announced one. */
        private final Set<Bytes> used = new HashSet<>();

        /** The pages of the last complete version, including its index. They may have been this node's own. */
        private Map<Bytes, Page> complete = Map.of();

        private final Set<Bytes> searched = new HashSet<>();
        private State state = State.COMPLETE;
        private @Nullable Timer timer;

        Row(Key key, Member member, Bytes root) {
            this.key = key;
            this.member = member;
            this.root = root;
        }

        void forget() {
            tags = Map.of();
            pages = List.of();
            complete = Map.of();
            used.clear();
        }
    }

    private final EventLoop loop;
    private final Pages exchange;
    private final Function<String, @Nullable Set<String>> certifiedNames;
    private final Runnable changed;
    private final LogLimiter limiter;
    private final PageCache cache = new PageCache(this::usedPages);
    private final Map<Key, Row> rows = new HashMap<>();
    private final Set<Row> outdated = new LinkedHashSet<>();
    private final Map<Kind, NamedList<Attached>> published = new EnumMap<>(Kind.class);
    private int awaited;
    private int dropped;
    private boolean stopped;
    private volatile Map<Kind, Attachment> own;
    private volatile @Nullable Snapshot<Member> snapshot;

    /**
     * Creates a tracker that knows no members.
     *
     * @param certifiedNames see {@link Attached#certifiedNames}
     * @param changed asks for a call of {@link #follow}
     * @param own the attachments of this node's previous run
     */
    AttachmentTracker(
            EventLoop loop,
            Pages exchange,
            Function<String, @Nullable Set<String>> certifiedNames,
            Runnable changed,
            Map<Kind, Attachment> own) {
        this.loop = loop;
        this.exchange = exchange;
        this.certifiedNames = certifiedNames;
        this.changed = changed;
        this.own = own;
        this.limiter = new LogLimiter(loop);
        KINDS.forEach(kind -> published.put(kind, new NamedList<>(List.of(), Attached::member)));
    }

    /** The last published state. May be called once this node has announced itself. */
    Snapshot<Member> snapshot() {
        Snapshot<Member> current = snapshot;
        if (current == null) {
            throw new IllegalStateException("this node has not announced itself yet");
        }
        return current;
    }

    /** The attachments of this node. */
    Map<Kind, Attachment> own() {
        return own;
    }

    /** Replaces an attachment of this node. */
    void provide(String self, Attachment attachment) {
        Map<Kind, Attachment> next = new HashMap<>(own);
        next.put(attachment.kind(), attachment);
        own = Map.copyOf(next);
        Row row = rows.get(new Key(self, attachment.kind()));
        if (row != null) {
            update(row);
        }
    }

    @Override
    public Bytes get(Bytes fingerprint) {
        Page page = find(fingerprint);
        return page == null ? Bytes.EMPTY : page.bytes();
    }

    @Override
    public boolean isKeptBy(String member) {
        return rows.containsKey(new Key(member, Kind.METADATA)) || rows.containsKey(new Key(member, Kind.INSTANCES));
    }

    /** Publishes the members together with their attachments. Returns whether anything has changed. */
    @SuppressWarnings("ReferenceEquality") // members stay the same objects until they change
    boolean follow(NamedList<Member> members, Member self) {
        Snapshot<Member> last = snapshot;
        if (last != null && last.members() == members && outdated.isEmpty()) {
            return false;
        }
        NamedList.changes(last == null ? List.of() : last.members().all(), members.all(), Member::name, this::follow);
        List<Pages.Want> wants = new ArrayList<>();
        for (Row row : outdated) {
            resolve(row, row.key.member.equals(self.name()), wants);
        }
        outdated.clear();
        if (dropped > rows.size()) {
            dropped = 0;
            cache.sweep();
        }
        snapshot = new Snapshot<>(
                members,
                self,
                published(Kind.METADATA),
                published(Kind.INSTANCES),
                awaited > 0,
                last != null && last.self() == self ? last.ownNames() : certifiedNames.apply(self.name()));
        if (!wants.isEmpty()) {
            exchange.fetch(wants);
        }
        return true;
    }

    private void follow(@Nullable Member before, @Nullable Member now) {
        for (Kind kind : KINDS) {
            Bytes root = now == null || now.status() == MemberStatus.LEFT ? null : kind.rootIn(now.tags());
            if (now != null && root != null) {
                follow(kind, before, now, root);
            } else if (before != null && before.tags().containsKey(kind.tag())) {
                drop(new Key(before.name(), kind));
            }
        }
    }

    private void follow(Kind kind, @Nullable Member before, Member now, Bytes root) {
        Key key = new Key(now.name(), kind);
        Row row = rows.get(key);
        boolean wasListed = before != null && (before.status() == MemberStatus.ALIVE || before.suspected());
        if (row == null) {
            row = new Row(key, now, root);
            row.tags = before != null && wasListed ? before.tags() : Map.of();
            rows.put(key, row);
        } else if (!wasListed && now.status() == MemberStatus.ALIVE) {
            row.forget(); // it may be another process
            become(row, State.COMPLETE);
        }
        row.member = now;
        row.root = root;
        outdated.add(row);
    }

    private void drop(Key key) {
        Row row = rows.remove(key);
        if (row != null) {
            become(row, State.COMPLETE);
            outdated.remove(row);
            published.put(key.kind, published(key.kind).without(key.member));
            dropped++;
        }
    }

    private void resolve(Row row, boolean isSelf, List<Pages.Want> wants) {
        Function<Bytes, @Nullable Page> here = part -> row.complete.getOrDefault(part, find(part));
        Page first = here.apply(row.root);
        List<Bytes> needed = new ArrayList<>(List.of(row.root));
        if (first != null) {
            needed.addAll(row.key.kind.parts(row.root, first.bytes()));
        }
        Map<Bytes, Page> found = new HashMap<>();
        List<Bytes> missing = new ArrayList<>();
        for (Bytes part : needed) {
            Page page = here.apply(part);
            if (page == null) {
                missing.add(part);
            } else {
                found.put(part, page);
            }
        }
        if (missing.isEmpty()) {
            row.tags = row.member.tags();
            row.pages = needed.stream().skip(1).distinct().map(found::get).toList();
            row.complete = found;
            become(row, State.COMPLETE);
        } else if (row.member.status() != MemberStatus.ALIVE) {
            become(row, State.MISSING);
        } else {
            if (row.timer == null) {
                become(row, State.AWAITED);
            }
            if (!isSelf && !cache.isFull()) {
                missing.stream().filter(row.searched::add).forEach(part -> wants.add(want(row, part)));
            }
        }
        row.used.clear();
        row.used.addAll(row.complete.keySet());
        row.used.addAll(needed);
        Kind kind = row.key.kind;
        Set<String> names = kind == Kind.INSTANCES ? certifiedNames.apply(row.key.member) : null;
        published.put(kind, published(kind).with(new Attached(row.key.member, row.state, row.tags, row.pages, names)));
    }

    private Pages.Want want(Row row, Bytes fingerprint) {
        InetSocketAddress owner = row.member.address().socketAddress();
        return new Pages.Want(fingerprint, owner, content -> {
            row.searched.remove(fingerprint);
            if (!content.isEmpty() && rows.get(row.key) == row) {
                cache.put(fingerprint, new Page(content, why -> reject(owner, why)));
                update(row);
            }
        });
    }

    /** Called on any thread. The fingerprint shows that the owner has written the page, whichever member has sent it. */
    private void reject(InetSocketAddress owner, WireException why) {
        try {
            loop.execute(() -> exchange.rejected(owner, why));
        } catch (RejectedExecutionException ended) {
            log.debug("The node ended before a malformed page was reported", why);
        }
    }

    private void become(Row row, State state) {
        awaited += (state == State.AWAITED ? 1 : 0) - (row.state == State.AWAITED ? 1 : 0);
        row.state = state;
        if (row.timer != null) {
            row.timer.cancel();
            row.timer = null;
        }
        if (state != State.COMPLETE && row.member.status() == MemberStatus.ALIVE && !stopped) {
            row.timer = loop.schedule((state == State.AWAITED ? AWAITED_FOR : REPEAT).toNanos(), () -> overdue(row));
        }
    }

    private void overdue(Row row) {
        if (row.state == State.AWAITED) {
            limiter.log(
                    "attachment",
                    row.key.kind,
                    suppressed -> log.warn(
                            "Cannot fetch what the tag {} of {} refers to, so callers see its services incomplete or outdated. {}",
                            row.key.kind.tag(),
                            Printable.of(row.key.member),
                            cache.isFull()
                                    ? "All members together have more than " + (PageCache.MAX_BYTES >> 20) + " MB of it"
                                    : "Check that streams to " + row.member.address() + " can be opened"));
        }
        become(row, State.MISSING);
        update(row);
    }

    private void update(Row row) {
        outdated.add(row);
        changed.run();
    }

    /** Failed members stay listed for a day, and must not take the room of living ones. */
    private Set<Bytes> usedPages() {
        Set<Bytes> used = new HashSet<>();
        for (Row row : rows.values()) {
            if (row.member.status() == MemberStatus.FAILED && !row.member.suspected() && cache.isHalfFull()) {
                if (!row.used.isEmpty()) {
                    row.forget();
                    become(row, State.MISSING);
                    Attached nothing = new Attached(row.key.member, row.state, row.tags, row.pages, Set.of());
                    published.put(row.key.kind, published(row.key.kind).with(nothing));
                }
            } else {
                used.addAll(row.used);
            }
        }
        return used;
    }

    private @Nullable Page find(Bytes fingerprint) {
        for (Attachment attachment : own.values()) {
            Page page = attachment.pages().get(fingerprint);
            if (page != null) {
                return page;
            }
        }
        return cache.get(fingerprint);
    }

    private NamedList<Attached> published(Kind kind) {
        return Objects.requireNonNull(published.get(kind));
    }

    void stop() {
        stopped = true;
        rows.values().forEach(row -> become(row, row.state == State.COMPLETE ? State.COMPLETE : State.MISSING));
    }
}
