package io.gossip.serf.internal.query;

import io.gossip.keyring.KeyText;
import io.gossip.keyring.LocalKeys;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Printable;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the queries with which members change each other's keys, and has their format (serf protocol reference, sections 3.10 and 8.7).
 * They are refused unless all messages are encrypted: otherwise any host could install a key, or read one.
 */
public final class KeyQueries {

    /** What can be done with the keys of a cluster. */
    public enum Operation {
        INSTALL("install-key"),
        USE("use-key"),
        REMOVE("remove-key"),
        LIST("list-keys");

        private final String query;

        Operation(String query) {
            this.query = Queries.INTERNAL + query;
        }

        public String query() {
            return query;
        }
    }

    /**
     * The answer of one member.
     *
     * @param succeeded whether it has done what was asked
     * @param message the reason for a failure, or a warning; may be empty
     * @param keys its keys in base64, the primary one first; only in the answer to {@link Operation#LIST}
     */
    public record Answer(boolean succeeded, String message, List<String> keys) {}

    public static final String UNPROTECTED =
            "keys are only sent while all messages are encrypted, and unencrypted ones are rejected";

    /** A shared key would let nodes without a certificate in. */
    private static final String CERTIFIED = "this node has a certificate and needs no shared key";

    private static final Logger log = LoggerFactory.getLogger(KeyQueries.class);

    private static final int REQUEST = 7;
    private static final int ANSWER = 8;
    private static final FieldNames REQUEST_FIELDS = FieldNames.inDeclarationOrder("Key");

    private static final int RESULT = 0;
    private static final int MESSAGE = 1;
    private static final int KEYS = 2;
    private static final int PRIMARY = 3;
    private static final FieldNames ANSWER_FIELDS =
            FieldNames.inDeclarationOrder("Result", "Message", "Keys", "PrimaryKey");

    /** More do not fit into a packet. */
    private static final int MAX_LISTED = 16;

    private final @Nullable LocalKeys keys;
    private final BooleanSupplier isProtected;
    private final EventLoop loop;
    private final BiConsumer<QueryMessage, Bytes> answer;

    /**
     * Creates the handler of one node.
     *
     * @param keys the node's keys; null if they cannot be changed
     * @param isProtected whether all messages are encrypted and unencrypted ones are rejected
     * @param answer sends an answer
     */
    public KeyQueries(
            @Nullable LocalKeys keys,
            BooleanSupplier isProtected,
            EventLoop loop,
            BiConsumer<QueryMessage, Bytes> answer) {
        this.keys = keys;
        this.isProtected = isProtected;
        this.loop = loop;
        this.answer = answer;
    }

    /** Answers a query if it is about keys. */
    public void receive(QueryMessage query) {
        for (Operation operation : Operation.values()) {
            if (operation.query.equals(query.name())) {
                handle(operation, query);
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the answer contains the failure
    private void handle(Operation operation, QueryMessage query) {
        if (keys == null || !isProtected.getAsBoolean()) {
            answer.accept(query, encode(new Answer(false, UNPROTECTED, List.of())));
            return;
        }
        if (keys.list().isEmpty()) {
            answer.accept(query, encode(new Answer(false, CERTIFIED, List.of())));
            return;
        }
        if (operation == Operation.LIST) {
            answer.accept(query, encode(list(keys)));
            return;
        }
        CompletableFuture<Void> change;
        try {
            Bytes key = decodeRequest(query.payload());
            change = switch (operation) {
                case INSTALL -> keys.install(key);
                case USE -> keys.use(key);
                default -> keys.remove(key);
            };
        } catch (WireException malformed) {
            change = CompletableFuture.failedFuture(malformed);
        }
        log.info(
                "{} asked this node to {}",
                Printable.of(query.sourceNode()),
                operation.query.substring(Queries.INTERNAL.length()));
        String warning = keys.isSaved() ? "" : "the change is lost at the next restart: this node has no keyring file";
        change.whenComplete((done, failure) -> loop.execute(() -> answer.accept(
                query,
                encode(new Answer(
                        failure == null,
                        failure == null ? warning : String.valueOf(failure.getMessage()),
                        List.of())))));
    }

    private static Answer list(LocalKeys keys) {
        List<Bytes> all = keys.list();
        List<String> listed = all.stream().limit(MAX_LISTED).map(KeyText::of).toList();
        String message = all.size() > MAX_LISTED ? "only " + MAX_LISTED + " of " + all.size() + " keys are listed" : "";
        return new Answer(true, message, listed);
    }

    public static Bytes encodeRequest(Bytes key) {
        WireOutput out = new WireOutput(48);
        out.put(REQUEST);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(1);
        writer.field(REQUEST_FIELDS, 0).writeBytes(key);
        return out.toBytes();
    }

    static Bytes decodeRequest(Bytes payload) throws WireException {
        MsgpackReader reader = body(payload, REQUEST);
        Bytes key = Bytes.EMPTY;
        StructFields fields = reader.readStruct(REQUEST_FIELDS);
        while (fields.next() != StructFields.END) {
            key = reader.readBytes(payload.length());
        }
        return key;
    }

    static Bytes encode(Answer answer) {
        WireOutput out = new WireOutput(128);
        out.put(ANSWER);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(4);
        writer.writeKey(ANSWER_FIELDS, KEYS);
        if (answer.keys.isEmpty()) {
            writer.writeNil();
        } else {
            writer.writeArrayHeader(answer.keys.size());
            answer.keys.forEach(writer::writeString);
        }
        writer.field(ANSWER_FIELDS, MESSAGE).writeString(answer.message);
        writer.field(ANSWER_FIELDS, PRIMARY).writeString(answer.keys.isEmpty() ? "" : answer.keys.get(0));
        writer.field(ANSWER_FIELDS, RESULT).writeBoolean(answer.succeeded);
        return out.toBytes();
    }

    public static Answer decodeAnswer(Bytes payload) throws WireException {
        MsgpackReader reader = body(payload, ANSWER);
        boolean succeeded = false;
        String message = "";
        List<String> keys = new ArrayList<>();
        StructFields fields = reader.readStruct(ANSWER_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case RESULT -> succeeded = reader.readBoolean();
                case MESSAGE -> message = reader.readString(payload.length());
                case KEYS -> {
                    for (int left = reader.readArrayHeader(); left > 0; left--) {
                        keys.add(reader.readString(payload.length()));
                    }
                }
                default -> reader.readString(payload.length()); // the first of the keys
            }
        }
        return new Answer(succeeded, message, keys);
    }

    private static MsgpackReader body(Bytes payload, int type) throws WireException {
        if (payload.isEmpty() || payload.at(0) != type) {
            throw new WireException(Reason.MALFORMED, "a key message of an unknown type");
        }
        ByteBuffer body = payload.asBuffer().position(1);
        return new MsgpackReader(body);
    }
}
