package io.gossip.serf.internal.query;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.EventLoop;
import io.gossip.serf.Member;
import io.gossip.serf.MemberView;
import io.gossip.serf.Query;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether all members see the same cluster, and how long news takes to reach them (serf protocol reference, section 8.10).
 *
 * <p>Each member is asked directly, so a question costs two packets and no gossip. Go nodes are not asked, because they cannot answer. Clocks need
 * not agree: members tell how long ago they learned something, not when.
 */
public final class ViewComparison {

    /** Asks a member how it sees the cluster. The payload is the name of a member that there is news about, or empty. */
    static final String QUERY = Queries.INTERNAL + "view";

    /** In larger clusters, only so many members are asked, chosen at random. */
    static final int MAX_ASKED = 300;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** How many members are asked when they learned of a change of this node, and how many gossip intervals after the change. */
    private static final int SAMPLE = 3;

    private static final int SAMPLE_INTERVALS = 25;

    private static final int DIGEST = 0;
    private static final int MEMBERS = 1;
    private static final int HEALTH = 2;
    private static final int INCARNATION = 3;
    private static final int GONE = 4;
    private static final int AGE = 5;
    private static final FieldNames FIELDS =
            FieldNames.inDeclarationOrder("Digest", "Members", "Health", "Incarnation", "Gone", "Age");

    /**
     * The answer of one member.
     *
     * @param digest a hash of the names of all members that are present
     * @param members their number
     * @param incarnation the incarnation of the member that was asked about; -1 if it is unknown
     * @param gone whether that member has left or failed
     * @param ageMillis how long ago the answering member learned that
     */
    record View(long digest, int members, int health, long incarnation, boolean gone, long ageMillis) {

        boolean hasNewsOf(View other) {
            return incarnation == other.incarnation && gone == other.gone;
        }
    }

    /** An answer and the time at which its member learned the news. */
    private record Answer(View view, long learnedAtNanos) {}

    private final EventLoop loop;
    private final Members members;
    private final RandomGenerator random;
    private final OutgoingQueries queries;
    private final IntSupplier health;
    private final long sampleNanos;

    /** Whether a sample is being taken, or need not be taken. */
    private boolean sampling;

    /**
     * Creates the comparison for one node.
     *
     * @param queries asks other members
     * @param health the local health score
     * @param measures whether to measure how long news takes
     */
    public ViewComparison(
            SerfConfig config,
            EventLoop loop,
            Members members,
            RandomGenerator random,
            OutgoingQueries queries,
            IntSupplier health,
            boolean measures) {
        this.loop = loop;
        this.members = members;
        this.random = random;
        this.queries = queries;
        this.health = health;
        this.sampling = !measures;
        this.sampleNanos =
                SAMPLE_INTERVALS * config.memberlist().gossip().interval().toNanos();
    }

    /** Answers a query if it is about this node's view. */
    public void receive(QueryMessage query) {
        if (query.name().equals(QUERY)) {
            queries.answer(query, encode(view(query.payload().text())));
        }
    }

    /**
     * Asks all members.
     *
     * @param done receives the views, sorted by the members' names, this node's among them
     */
    public void compare(Consumer<List<MemberView>> done) {
        String news = members.history().stream().map(Member::name).findFirst().orElse("");
        List<MemberRow> asked = some(MAX_ASKED);
        Map<String, Answer> answers = new HashMap<>();
        ask(asked, news, answers::put, () -> done.accept(evaluate(asked, view(news), answers)));
    }

    /** Called when this node has announced a change of its own. Measures later when some members learned of it. */
    public void announced(MemberlistMetrics metrics) {
        if (sampling) {
            return;
        }
        sampling = true;
        String self = members.selfName();
        long announcedAt = loop.nanoTime();
        loop.schedule(sampleNanos, () -> {
            sampling = false;
            View own = view(self);
            ask(
                    some(SAMPLE),
                    self,
                    (member, answer) -> {
                        long learnedAt = answer.view.hasNewsOf(own) ? answer.learnedAtNanos : loop.nanoTime();
                        metrics.newsArrived(Math.max(0, learnedAt - announcedAt));
                    },
                    () -> {});
        });
    }

    private void ask(List<MemberRow> some, String news, BiConsumer<String, Answer> listener, Runnable done) {
        Query query = Query.of(QUERY, Bytes.of(news.getBytes(StandardCharsets.UTF_8)));
        queries.ask(
                some,
                new Query(query.name(), query.payload(), query.nodes(), query.tags(), TIMEOUT, 0),
                (member, payload) -> {
                    try {
                        View view = decode(payload);
                        listener.accept(
                                member,
                                new Answer(view, loop.nanoTime() - TimeUnit.MILLISECONDS.toNanos(view.ageMillis)));
                    } catch (WireException malformed) {
                        // counts as no answer
                    }
                },
                done);
    }

    /** Other members that understand the query, in random order. */
    private List<MemberRow> some(int max) {
        List<MemberRow> all = new ArrayList<>();
        for (MemberRow row : members.rows()) {
            if (members.isPresentOther(row) && row.readsBatches()) {
                all.add(row);
            }
        }
        List<MemberRow> chosen = new ArrayList<>();
        while (chosen.size() < max && !all.isEmpty()) {
            chosen.add(all.remove(random.nextInt(all.size())));
        }
        return chosen;
    }

    private List<MemberView> evaluate(List<MemberRow> asked, View own, Map<String, Answer> answers) {
        String self = members.selfName();
        answers.put(self, new Answer(own, loop.nanoTime() - TimeUnit.MILLISECONDS.toNanos(own.ageMillis)));
        long first = answers.values().stream()
                .filter(answer -> answer.view.hasNewsOf(own))
                .mapToLong(answer -> answer.learnedAtNanos)
                .min()
                .orElse(0);
        List<String> names = new ArrayList<>(asked.stream().map(row -> row.name).toList());
        names.add(self);
        return names.stream()
                .sorted()
                .map(name -> describe(name, answers.get(name), own, first))
                .toList();
    }

    private static MemberView describe(String name, @Nullable Answer answer, View own, long firstNanos) {
        if (answer == null) {
            return new MemberView(name, false, false, 0, 0, Optional.empty());
        }
        boolean knows = own.incarnation >= 0 && answer.view.hasNewsOf(own);
        return new MemberView(
                name,
                true,
                answer.view.digest == own.digest,
                answer.view.members,
                answer.view.health,
                knows ? Optional.of(Duration.ofNanos(answer.learnedAtNanos - firstNanos)) : Optional.empty());
    }

    private View view(String news) {
        long digest = 0;
        int present = 0;
        for (MemberRow row : members.rows()) {
            if (!row.isGone() && !row.secret()) {
                digest = 31 * digest + row.name.hashCode();
                present++;
            }
        }
        MemberRow row = members.get(news);
        return row == null
                ? new View(digest, present, health.getAsInt(), -1, false, 0)
                : new View(
                        digest,
                        present,
                        health.getAsInt(),
                        row.node().incarnation(),
                        row.isGone(),
                        TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - row.newsAtNanos()));
    }

    static Bytes encode(View view) {
        WireOutput out = new WireOutput(80);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(6);
        writer.field(FIELDS, AGE).writeSigned(view.ageMillis);
        writer.field(FIELDS, DIGEST).writeSigned(view.digest);
        writer.field(FIELDS, GONE).writeBoolean(view.gone);
        writer.field(FIELDS, HEALTH).writeSigned(view.health);
        writer.field(FIELDS, INCARNATION).writeSigned(view.incarnation);
        writer.field(FIELDS, MEMBERS).writeSigned(view.members);
        return out.toBytes();
    }

    static View decode(Bytes payload) throws WireException {
        MsgpackReader reader = new MsgpackReader(payload.asBuffer());
        long digest = 0;
        int known = 0;
        int health = 0;
        long incarnation = -1;
        boolean gone = false;
        long age = 0;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case DIGEST -> digest = reader.readSigned();
                case MEMBERS -> known = (int) reader.readUnsigned(Integer.MAX_VALUE);
                case HEALTH -> health = (int) reader.readUnsigned(Integer.MAX_VALUE);
                case INCARNATION -> incarnation = reader.readSigned();
                case GONE -> gone = reader.readBoolean();
                default -> age = reader.readUnsigned(Integer.MAX_VALUE);
            }
        }
        return new View(digest, known, health, incarnation, gone, age);
    }
}
