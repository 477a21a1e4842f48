package io.gossip.serf.internal.query;

import io.gossip.memberlist.ConflictDelegate;
import io.gossip.memberlist.Node;
import io.gossip.runtime.EventLoop;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.NameConflict;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which of two live nodes keeps a name that both have: each member votes for the one that it knows (serf protocol reference, section
 * 8.9). The node that loses stops using the name, and gets it back when no member knows a live node by it. In Go it shuts down.
 *
 * <p>A node only loses if the other one confirms the query. Otherwise the other one may be an earlier run of this node, which has restarted
 * at another address before the members have noticed its failure. Without votes, no node loses. If there is a tie, it is the node with the
 * higher address, so that not both lose as in Go.
 */
public final class NameVote implements ConflictDelegate {

    /** Asks a member at which address it knows a name. The payload is the name. */
    static final String QUERY = Queries.INTERNAL + "conflict";

    private static final Logger log = LoggerFactory.getLogger(NameVote.class);

    /**
     * By then this node knows the members, and they have given it the name if the other node is silent. Votes from before that would take the
     * name from both nodes.
     */
    private static final long DELAY_NANOS = Duration.ofSeconds(2).toNanos();

    /** The time between two votes. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int ANSWER = 6;
    private static final int NAME = 0;
    private static final int IP = 1;
    private static final int PORT = 2;
    private static final int STATUS = 4;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("Name", "Addr", "Port", "Tags", "Status");

    private final String selfName;
    private final EventLoop loop;
    private final Members members;
    private final BiConsumer<Query, Consumer<QueryResult>> asker;
    private final BiConsumer<QueryMessage, Bytes> answer;
    private final Consumer<@Nullable NameConflict> decided;
    private boolean voting;
    private boolean contested;
    private volatile @Nullable NameConflict lost;

    /**
     * Creates the state of one node.
     *
     * @param asker sends a query to all other members, unless this node is leaving
     * @param answer answers a query
     * @param decided called when this node loses its name, and with null when it gets it back
     */
    public NameVote(
            String selfName,
            EventLoop loop,
            Members members,
            BiConsumer<Query, Consumer<QueryResult>> asker,
            BiConsumer<QueryMessage, Bytes> answer,
            Consumer<@Nullable NameConflict> decided) {
        this.selfName = selfName;
        this.loop = loop;
        this.members = members;
        this.asker = asker;
        this.answer = answer;
        this.decided = decided;
    }

    /** The conflict in which this node has lost its name; null while it uses the name. May be called from any thread. */
    public @Nullable NameConflict lost() {
        return lost;
    }

    /** Answers a query if it is about a name. The nodes that have the name do not vote. */
    public void receive(QueryMessage query) {
        String name = query.payload().text();
        if (query.name().equals(QUERY) && !name.equals(selfName)) {
            answer.accept(query, encode(members.get(name)));
        }
    }

    /** memberlist: a node has announced the name of a member from another address. */
    @Override
    public void conflict(Node existing, Node other) {
        if (existing.name().equals(selfName) && !voting) {
            voting = true;
            loop.schedule(DELAY_NANOS, this::vote);
        }
    }

    private void vote() {
        asker.accept(Query.of(QUERY, Bytes.of(selfName.getBytes(StandardCharsets.UTF_8))), result -> {
            count(result);
            loop.schedule(PAUSE_NANOS, this::voteAgain);
        });
    }

    /** The vote is repeated as long as members know another node by the name: its confirmation may have been lost. */
    private void voteAgain() {
        voting = lost != null || contested;
        if (voting) {
            vote();
        }
    }

    private void count(QueryResult result) {
        MemberRow self = members.get(selfName);
        if (self == null) {
            return;
        }
        Address own = self.node().address();
        int lead = 0;
        Address other = null;
        for (Bytes vote : result.answers().values()) {
            Address known = decode(vote);
            if (known != null && known.socketAddress().equals(own.socketAddress())) {
                lead++;
            } else if (known != null) {
                lead--;
                other = known;
            }
        }
        contested = other != null;
        // The query was not sent to this node, so this is the confirmation of the other one.
        boolean otherIsAlive = result.unanswered().contains(selfName);
        if (lost == null) {
            boolean defeated = lead < 0 || (lead == 0 && own.toString().compareTo(String.valueOf(other)) > 0);
            if (other != null && otherIsAlive && defeated) {
                members.hideSelf(true);
                lose(new NameConflict(selfName, other));
            }
        } else if (other == null && (!result.answers().isEmpty() || !members.othersPresent())) {
            log.info("The name '{}' is free again; using it", selfName);
            lost = null;
            members.hideSelf(false);
            decided.accept(null);
        }
    }

    private void lose(NameConflict conflict) {
        log.error(
                "{}. This node no longer uses the name: it still sees the members, but they do not see it. Give each node"
                        + " a name of its own (gossip.node-name, GossipBuilder.name), or none",
                conflict);
        lost = conflict;
        decided.accept(conflict);
    }

    /** A member as Go describes it, without tags and versions, which do not matter here. */
    static Bytes encode(@Nullable MemberRow member) {
        WireOutput out = new WireOutput(64);
        out.put(ANSWER);
        MsgpackWriter writer = new MsgpackWriter(out);
        if (member == null) {
            writer.writeNil();
            return out.toBytes();
        }
        writer.writeMapHeader(4);
        writer.field(FIELDS, IP).writeBytes(member.node().address().ip());
        writer.field(FIELDS, NAME).writeString(member.name);
        writer.field(FIELDS, PORT).writeUnsigned(member.node().address().port());
        writer.field(FIELDS, STATUS).writeSigned(number(member.status()));
        return out.toBytes();
    }

    /** The address at which a member knows the name; null if it knows no live node by that name, or the answer is malformed. */
    static @Nullable Address decode(Bytes payload) {
        Bytes ip = Bytes.EMPTY;
        int port = 0;
        long status = 0;
        try {
            if (payload.isEmpty() || payload.at(0) != ANSWER) {
                throw new WireException(Reason.MALFORMED, "a vote of an unknown type");
            }
            ByteBuffer body = payload.asBuffer().position(1);
            MsgpackReader reader = new MsgpackReader(body);
            StructFields fields = reader.readStruct(FIELDS);
            for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
                switch (field) {
                    case IP -> ip = reader.readBytes(payload.length());
                    case PORT -> port = (int) reader.readUnsigned(Address.MAX_PORT);
                    case STATUS -> status = reader.readSigned();
                    default -> reader.skipValue();
                }
            }
        } catch (WireException malformed) {
            log.debug("Ignored a vote on a name", malformed);
            return null;
        }
        boolean isPresent = status == number(MemberStatus.ALIVE) || status == number(MemberStatus.LEAVING);
        return isPresent && Address.isValidIp(ip) ? Address.of(ip, port) : null;
    }

    /** Go's number of a status. */
    private static int number(MemberStatus status) {
        return switch (status) {
            case ALIVE -> 1;
            case LEAVING -> 2;
            case LEFT -> 3;
            case FAILED -> 4;
        };
    }
}
