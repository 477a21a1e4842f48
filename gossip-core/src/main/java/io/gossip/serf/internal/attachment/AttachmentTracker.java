package io.gossip.serf.internal.attachment;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.Attached;
import io.gossip.serf.internal.Attached.State;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.Attachment.Kind;
import io.gossip.serf.internal.Attachments.Snapshot;
import io.gossip.serf.internal.Page;
import io.gossip.serf.internal.Version;
import io.gossip.serf.internal.message.VersionMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the published members, and fetches the attachments that their tags name (serf protocol reference, section 3.13). Membership does
 * not wait for it. Only used on the event loop, except {@link #snapshot()} and {@link #own()}.
 *
 * <p>Each version that this node has asked for counts when it arrives, unless a later one has come first. So callers see progress however
 * quickly the versions change, and see them in the order in which they were announced.
 */
public final class AttachmentTracker implements VersionSearches.Store {

    /** After this time without progress an attachment counts as missing, and callers use what the tags say. The search goes on. */
    static final Duration AWAITED_FOR = Duration.ofSeconds(3);

    /** How often a search that has ended begins again. */
    private static final Duration REPEAT = Duration.ofSeconds(20);

    /** After this many requests without progress, packets may be what fails, and streams are tried. */
    private static final int REQUESTS = 8;

    /** The owner's children open a stream to it after this many, because no other member has the pages if packets do not reach it. */
    private static final int REQUESTS_TO_OWNER = 2;

    /** The most versions of one attachment that are waited for. Requests for more are further apart than a search lasts. */
    private static final int MAX_SOUGHT = 64;

    /** If more attachments than this appear at once, as when a partition heals, they are fetched together. */
    private static final int MANY = 32;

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

        /** The pages of that version, including its index. They may have been this node's own. */
        private Version complete = Version.NONE;

        /** The roots of the later versions that were asked for, the oldest first, and the tags that announced them. */
        private final Map<Bytes, Map<String, String>> sought = new LinkedHashMap<>();

        /** The root that was asked for last; no bytes if the search is to begin again. */
        private Bytes asked = Bytes.EMPTY;

        private State state = State.COMPLETE;
        private @Nullable Timer timer;
        private @Nullable Timer nextRequest;

        Row(Key key, Member member, Bytes root) {
            this.key = key;
            this.member = member;
            this.root = root;
        }

        /** Notes that the announced version is being asked for. */
        Version.Id seek() {
            sought.remove(root);
            if (sought.size() == MAX_SOUGHT) {
                sought.remove(sought.keySet().iterator().next());
            }
            sought.put(root, member.tags());
            asked = root;
            return new Version.Id(key.member, key.kind, root);
        }

        void stopAsking() {
            asked = Bytes.EMPTY;
            if (nextRequest != null) {
                nextRequest.cancel();
                nextRequest = null;
            }
        }

        void forget() {
            tags = Map.of();
            pages = List.of();
            complete = Version.NONE;
            sought.clear();
            stopAsking();
        }

        InetSocketAddress owner() {
            return member.address().socketAddress();
        }
    }

    private final EventLoop loop;
    private final Pages exchange;
    private final Function<String, @Nullable Set<String>> certifiedNames;
    private final Runnable changed;
    private final LogLimiter limiter;
    private final PageCache cache;
    private final RelayTree tree;
    private final VersionSearches searches;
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
     * @param self the name of this node
     * @param changed asks for a call of {@link #follow}
     * @param own the attachments of this node's previous run
     */
    public AttachmentTracker(
            String self, Environment environment, MemberlistLayer node, Runnable changed, Map<Kind, Attachment> own) {
        this.loop = environment.loop();
        this.exchange = node.pages();
        this.certifiedNames = node::certifiedNames;
        this.changed = changed;
        this.own = own;
        this.limiter = new LogLimiter(loop);
        this.cache = new PageCache(loop, this::usedPages);
        this.tree = new RelayTree(self, environment.random());
        this.searches = new VersionSearches(loop, node, tree, this);
        KINDS.forEach(kind -> published.put(kind, new NamedList<>(List.of(), Attached::member)));
    }

    /** Whether tags differ in more than their attachments. Otherwise gossip spreads them, so that the cost does not grow with the cluster. */
    public static boolean differInMore(Map<String, String> before, Map<String, String> now) {
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(tag -> KINDS.stream().noneMatch(kind -> kind.tag().equals(tag)))
                .anyMatch(tag -> !Objects.equals(before.get(tag), now.get(tag)));
    }

    /** The last published state. May be called once this node has announced itself. */
    public Snapshot<Member> snapshot() {
        Snapshot<Member> current = snapshot;
        if (current == null) {
            throw new IllegalStateException("this node has not announced itself yet");
        }
        return current;
    }

    /** The attachments of this node. */
    public Map<Kind, Attachment> own() {
        return own;
    }

    /** Replaces an attachment of this node. */
    public void provide(Attachment attachment) {
        Map<Kind, Attachment> next = new HashMap<>(own);
        Attachment before = next.put(attachment.kind(), attachment);
        own = Map.copyOf(next);
        if (before != null) {
            retire(Version.of(before.kind(), before.root(), before.pages()::get), attachment.pages());
        }
        Row row = rows.get(new Key(tree.self(), attachment.kind()));
        if (row != null) {
            update(row);
        }
    }

    /** Keeps the pages of a replaced version for the members that are still fetching it, or name it as their base. */
    private void retire(Version replaced, Map<Bytes, Page> successor) {
        replaced.pages().forEach((fingerprint, page) -> {
            if (!successor.containsKey(fingerprint)) {
                cache.put(fingerprint, page);
            }
        });
    }

    /** See {@link VersionSearches#receive}. */
    public void receive(VersionMessage message) throws WireException {
        searches.receive(message);
    }

    /** A page that another node asks for; no bytes if it is not here. */
    public Bytes get(Bytes fingerprint) {
        Page page = find(fingerprint);
        return page == null ? Bytes.EMPTY : page.bytes();
    }

    /** Whether a member answers requests for the pages of others. Go nodes do not, nor older nodes without an attachment. */
    public boolean isKeptBy(String member) {
        return RelayTree.relays(tree.member(member))
                || rows.containsKey(new Key(member, Kind.METADATA))
                || rows.containsKey(new Key(member, Kind.INSTANCES));
    }

    @Override
    public @Nullable Page find(Bytes fingerprint) {
        for (Attachment attachment : own.values()) {
            Page page = attachment.pages().get(fingerprint);
            if (page != null) {
                return page;
            }
        }
        return cache.get(fingerprint);
    }

    @Override
    public void keep(String owner, Bytes fingerprint, Bytes page) {
        cache.put(fingerprint, new Page(page, why -> reject(owner, why)));
    }

    @Override
    public boolean isFull() {
        return cache.isFull();
    }

    @Override
    public Bytes baseFor(Version.Id version) {
        Row row = rows.get(new Key(version.owner(), version.kind()));
        return row == null ? Bytes.EMPTY : row.complete.root();
    }

    @Override
    public void arrived(Version.Id version) {
        Row row = rows.get(new Key(version.owner(), version.kind()));
        if (row != null && row.state != State.COMPLETE) {
            update(row);
        }
    }

    /** Publishes the members together with their attachments. Returns whether anything has changed. */
    @SuppressWarnings("ReferenceEquality") // members stay the same objects until they change
    public boolean follow(NamedList<Member> members, Member self) {
        Snapshot<Member> last = snapshot;
        if (last != null && last.members() == members && outdated.isEmpty()) {
            return false;
        }
        NamedList.changes(last == null ? List.of() : last.members().all(), members.all(), Member::name, this::follow);
        tree.follow(members);
        List<Row> wanting = new ArrayList<>();
        for (Row row : outdated) {
            resolve(row);
            if (row.nextRequest == null && !row.asked.equals(row.root) && mayFetch(row)) {
                wanting.add(row);
            }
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
        if (!wanting.isEmpty()) {
            fetch(wanting, last == null || last.members().all().size() == 1);
        }
        return true;
    }

    private void follow(@Nullable Member before, @Nullable Member now) {
        tree.changed(before, now);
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
            row.stopAsking();
            outdated.remove(row);
            published.put(key.kind, published(key.kind).without(key.member));
            dropped++;
        }
    }

    private void resolve(Row row) {
        Version announced = version(row, row.root);
        if (announced.isComplete()) {
            adopt(row, announced, row.member.tags());
            row.sought.clear();
            become(row, State.COMPLETE);
        } else if (row.member.status() != MemberStatus.ALIVE) {
            row.stopAsking();
            become(row, State.MISSING);
        } else if (adoptSought(row)) {
            // Instances that are listed without their metadata must not be held back again.
            become(row, row.state == State.MISSING ? State.MISSING : State.BEHIND);
        } else if (row.timer == null) {
            become(row, State.AWAITED);
        }
        Kind kind = row.key.kind;
        Set<String> names = kind == Kind.INSTANCES ? certifiedNames.apply(row.key.member) : null;
        published.put(kind, published(kind).with(new Attached(row.key.member, row.state, row.tags, row.pages, names)));
    }

    /** Takes the latest version that was asked for and has arrived. Returns whether there is one. */
    private boolean adoptSought(Row row) {
        List<Bytes> roots = List.copyOf(row.sought.keySet());
        for (int i = roots.size() - 1; i >= 0; i--) {
            Version version = version(row, roots.get(i));
            if (version.isComplete()) {
                Map<String, String> tags = Objects.requireNonNull(row.sought.get(roots.get(i)));
                roots.subList(0, i + 1).forEach(row.sought::remove);
                adopt(row, version, tags);
                return true;
            }
        }
        return false;
    }

    private void adopt(Row row, Version version, Map<String, String> tags) {
        Version before = row.complete;
        row.complete = version;
        row.tags = tags;
        row.pages = version.pages().values().stream()
                .skip(row.key.kind == Kind.INSTANCES ? 1 : 0) // the index
                .toList();
        row.stopAsking();
        retire(before, version.pages());
    }

    private Version version(Row row, Bytes root) {
        return Version.of(row.key.kind, root, part -> row.complete.pages().getOrDefault(part, find(part)));
    }

    private boolean mayFetch(Row row) {
        return row.state != State.COMPLETE
                && row.member.status() == MemberStatus.ALIVE
                && !row.key.member.equals(tree.self())
                && !stopped
                && !cache.isFull();
    }

    /**
     * Begins to search for the announced versions.
     *
     * @param joining whether this node has just met the members: they have all pages, but may not know it well enough to answer a packet
     */
    private void fetch(List<Row> wanting, boolean joining) {
        boolean many = wanting.stream().filter(row -> row.pages.isEmpty()).count() > MANY;
        InetSocketAddress helper = joining || many ? exchange.anyMember() : null;
        Map<Version.Id, List<InetSocketAddress>> together = new LinkedHashMap<>();
        for (Row row : wanting) {
            boolean direct = helper != null && row.pages.isEmpty();
            if (direct) {
                together.put(
                        row.seek(), Stream.of(helper, row.owner()).distinct().toList());
            } else {
                searches.askParent(row.seek());
            }
            if (!direct || !many) {
                askAgainLater(row, 1);
            }
        }
        if (!together.isEmpty()) {
            searches.download(together);
        }
    }

    /** The parent, or a member above it, may be dead or slow. Turning to the owner instead would bring all their descendants to it. */
    private void askAgainLater(Row row, int requests) {
        row.nextRequest = loop.schedule(VersionSearches.RETRY.toNanos(), () -> {
            row.nextRequest = null;
            if (!mayFetch(row)) {
                return;
            }
            Member parent = requests == REQUESTS_TO_OWNER ? tree.parent(row.key.member) : null;
            if (parent != null && parent.name().equals(row.key.member)) {
                askAgainLater(row, requests + 1);
                searches.download(Map.of(row.seek(), List.of(row.owner())));
            } else if (requests < REQUESTS) {
                askAgainLater(row, requests + 1);
                searches.askAnyone(row.seek());
            } else {
                searches.download(Map.of(row.seek(), List.of()));
            }
        });
    }

    /** Called on any thread. The fingerprint shows that the owner has written the page, whichever member has sent it. */
    private void reject(String owner, WireException why) {
        Tasks.executeUnlessClosed(loop, () -> {
            Member member = tree.member(owner);
            if (member != null) {
                exchange.rejected(member.address().socketAddress(), why);
            }
        });
    }

    private void become(Row row, State state) {
        awaited += (state == State.AWAITED ? 1 : 0) - (row.state == State.AWAITED ? 1 : 0);
        row.state = state;
        if (row.timer != null) {
            row.timer.cancel();
            row.timer = null;
        }
        if (state != State.COMPLETE && row.member.status() == MemberStatus.ALIVE && !stopped) {
            row.timer = loop.schedule((state == State.MISSING ? REPEAT : AWAITED_FOR).toNanos(), () -> overdue(row));
        }
    }

    private void overdue(Row row) {
        if (row.state != State.MISSING) {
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
        } else if (mayFetch(row)) {
            searches.download(Map.of(row.seek(), List.of(row.owner())));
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
                if (!row.complete.pages().isEmpty() || !row.sought.isEmpty()) {
                    row.forget();
                    become(row, State.MISSING);
                    Attached nothing = new Attached(row.key.member, row.state, row.tags, row.pages, Set.of());
                    published.put(row.key.kind, published(row.key.kind).with(nothing));
                }
            } else {
                used.addAll(row.complete.pages().keySet());
                used.addAll(beingFetched(row).pages().keySet());
            }
        }
        return used;
    }

    /** The latest version of which pages have arrived. Earlier ones are merely recent, so that one member cannot fill the cache. */
    private Version beingFetched(Row row) {
        Bytes latest = Bytes.EMPTY;
        for (Bytes root : row.sought.keySet()) {
            latest = find(root) == null ? latest : root;
        }
        return version(row, latest);
    }

    private NamedList<Attached> published(Kind kind) {
        return Objects.requireNonNull(published.get(kind));
    }

    public void stop() {
        stopped = true;
        searches.stop();
        cache.stop();
        rows.values().forEach(Row::stopAsking);
        rows.values().forEach(row -> become(row, row.state == State.COMPLETE ? State.COMPLETE : State.MISSING));
    }
}
