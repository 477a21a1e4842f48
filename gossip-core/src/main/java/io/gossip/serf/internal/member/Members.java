package io.gossip.serf.internal.member;

import io.gossip.runtime.NamedList;
import io.gossip.serf.Member;
import io.gossip.serf.Serf;
import io.gossip.wire.Versions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The member table, including members that are gone but not removed yet, and an immutable view of it for all threads.
 *
 * <p>Only used on the event loop, except {@link #view()}. A new view is created only when it is {@linkplain #publish() published}, so a
 * thousand changes in one step of the event loop cause one view. No change reads the whole table: a view shares the unchanged members with
 * the previous one, and rules that concern some of the members keep a {@linkplain #select selection}.
 */
public final class Members {

    /**
     * All members at one moment.
     *
     * @param members including this node
     * @param self this node
     * @param history see {@link Serf#history}
     */
    public record View(NamedList<Member> members, Member self, List<Member> history) {}

    private record Selection(Predicate<MemberRow> rule, Set<MemberRow> rows) {}

    private static final int MAX_REMEMBERED = 300;

    private final String selfName;
    private final TreeMap<String, MemberRow> rows = new TreeMap<>();

    /** The same rows. Every message about a member looks one up, which in the tree would compare ten names among a thousand. */
    private final Map<String, MemberRow> byName = new HashMap<>();

    private final Deque<Member> history = new ArrayDeque<>();
    private final List<Selection> selections = new ArrayList<>();

    /** The other members that have left or failed, the earliest first. */
    private final Set<MemberRow> gone = new LinkedHashSet<>();

    /** The names of the rows that were added, changed or removed since the last view. */
    private final Set<String> unpublished = new LinkedHashSet<>();

    private NamedList<Member> published = new NamedList<>(List.of(), Member::name);
    private @Nullable List<Member> publishedHistory;
    private volatile @Nullable View view;

    public Members(String selfName) {
        this.selfName = selfName;
        select(row -> row.isGone() && !isSelf(row), gone);
    }

    /** The name of this node. */
    public String selfName() {
        return selfName;
    }

    public boolean isSelf(MemberRow row) {
        return row.name.equals(selfName);
    }

    /** Whether a member of that name has neither left nor failed. */
    public boolean isPresent(String name) {
        MemberRow row = byName.get(name);
        return row != null && !row.isGone();
    }

    /** Whether it is another member that has neither left nor failed. */
    public boolean isPresentOther(MemberRow row) {
        return !row.isGone() && !isSelf(row);
    }

    public @Nullable MemberRow get(String name) {
        return byName.get(name);
    }

    /** All rows, sorted by name. The table must not be changed during an iteration. */
    public Collection<MemberRow> rows() {
        return Collections.unmodifiableCollection(rows.values());
    }

    public int size() {
        return rows.size();
    }

    /**
     * Keeps a set of the rows that meet a rule. The rule is applied to a row whenever it is added or {@linkplain #changed changed}.
     *
     * @param into an empty set; its owner may remove rows that it no longer needs
     * @return that set
     */
    <S extends Set<MemberRow>> S select(Predicate<MemberRow> rule, S into) {
        rows.values().stream().filter(rule).forEach(into::add);
        selections.add(new Selection(rule, into));
        return into;
    }

    public void add(MemberRow row) {
        rows.put(row.name, row);
        byName.put(row.name, row);
        changed(row);
    }

    void remove(MemberRow row) {
        rows.remove(row.name);
        byName.remove(row.name);
        unpublished.add(row.name);
        selections.forEach(selection -> selection.rows.remove(row));
    }

    /** Must be called after every change of a row that is visible in {@link Member} or matters to a selection. */
    void changed(MemberRow row) {
        row.changed();
        unpublished.add(row.name);
        for (Selection selection : selections) {
            if (selection.rule.test(row)) {
                selection.rows.add(row);
            } else {
                selection.rows.remove(row);
            }
        }
    }

    /** Sets whether other nodes are not told about this one, because another node has its name. */
    public void hideSelf(boolean secret) {
        Objects.requireNonNull(byName.get(selfName)).secret = secret;
    }

    /** Adds the current state of a member to the history. */
    void remember(MemberRow row) {
        publishedHistory = null;
        history.addFirst(row.snapshot());
        if (history.size() > MAX_REMEMBERED) {
            history.removeLast();
        }
    }

    /** The last changes, the latest one first. */
    public Collection<Member> history() {
        return Collections.unmodifiableCollection(history);
    }

    /** The other members that have left or failed, the earliest first. The table must not be changed during an iteration. */
    Collection<MemberRow> gone() {
        return Collections.unmodifiableCollection(gone);
    }

    /** How many other members have neither left nor failed. */
    int presentOthers() {
        return rows.size() - gone.size() - (byName.containsKey(selfName) ? 1 : 0);
    }

    /** Whether any other member is present. */
    public boolean othersPresent() {
        return presentOthers() > 0;
    }

    /** Chooses members at random that can forward messages to another one, at most so many. */
    public List<MemberRow> chooseHelpers(int max, String receiver, RandomGenerator random) {
        List<MemberRow> able = new ArrayList<>(rows.values());
        able.removeIf(row -> !isPresentOther(row)
                || row.name.equals(receiver)
                || row.node().versions().protocolMax() < Versions.NACK);
        List<MemberRow> chosen = new ArrayList<>();
        for (int left = Math.min(max, able.size()); left > 0; left--) {
            chosen.add(able.remove(random.nextInt(able.size())));
        }
        return chosen;
    }

    /** The member that has been gone longest, or null if there is none. Never this node. */
    @Nullable
    MemberRow longestGone() {
        return gone.isEmpty() ? null : gone.iterator().next();
    }

    /** Makes the current state visible to all threads. Returns whether it has changed. */
    public boolean publish() {
        MemberRow self = byName.get(selfName);
        if (unpublished.isEmpty() || self == null) {
            return false;
        }
        for (Iterator<String> names = unpublished.iterator(); names.hasNext(); names.remove()) {
            String name = names.next();
            MemberRow row = byName.get(name);
            published = row == null ? published.without(name) : published.with(row.snapshot());
        }
        if (publishedHistory == null) {
            publishedHistory = List.copyOf(history);
        }
        view = new View(published, self.snapshot(), publishedHistory);
        return true;
    }

    /** The last published state. May be called from any thread once this node has announced itself. */
    public View view() {
        View current = view;
        if (current == null) {
            throw new IllegalStateException("this node has not announced itself yet");
        }
        return current;
    }
}
