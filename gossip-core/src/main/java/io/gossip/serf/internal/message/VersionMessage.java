package io.gossip.serf.internal.message;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.serf.internal.Attachment.Kind;
import io.gossip.serf.internal.Version;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks for a version of an attachment, or answers that the sender has all of it (3.13). Go nodes do not read this message.
 *
 * @param type {@link #REQUEST} or {@link #ANSWER}
 * @param from name of the sender
 * @param version what is asked for
 * @param base the root of a version that the asking member has, or no bytes
 * @param pages in an answer, the first pages that the base lacks, as {@code PageDeltas}
 */
public record VersionMessage(int type, String from, Version.Id version, Bytes base, List<Bytes> pages)
        implements SerfMessage {

    public static final int REQUEST = 66;
    public static final int ANSWER = 67;

    /** The most pages in one answer, and the most pages of the base that are searched. It limits the work that a packet can cause. */
    public static final int MAX_PAGES = 32;

    private static final int BASE = 0;
    private static final int FROM = 1;
    private static final int OWNER = 2;
    private static final int PAGES = 3;
    private static final int ROOT = 4;
    private static final int TAG = 5;
    private static final FieldNames FIELDS =
            FieldNames.inDeclarationOrder("Base", "From", "Owner", "Pages", "Root", "Tag");

    /** Handles these messages. */
    public interface Receiver {
        void receive(VersionMessage message) throws WireException;
    }

    public VersionMessage {
        pages = List.copyOf(pages);
    }

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, type, 6);
        writer.field(FIELDS, BASE).writeBytes(base);
        writer.field(FIELDS, FROM).writeString(from);
        writer.field(FIELDS, OWNER).writeString(version.owner());
        writer.field(FIELDS, PAGES).writeArrayHeader(pages.size());
        pages.forEach(writer::writeBytes);
        writer.field(FIELDS, ROOT).writeBytes(version.root());
        writer.field(FIELDS, TAG).writeString(version.kind().tag());
    }

    static VersionMessage read(int type, MsgpackReader reader, int limit) throws WireException {
        Bytes base = Bytes.EMPTY;
        String from = "";
        String owner = "";
        List<Bytes> pages = new ArrayList<>();
        Bytes root = Bytes.EMPTY;
        String tag = "";
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case BASE -> base = reader.readBytes(Pages.FINGERPRINT_BYTES);
                case FROM -> from = reader.readString(MAX_NAME);
                case OWNER -> owner = reader.readString(MAX_NAME);
                case PAGES -> {
                    for (int left = reader.readArrayHeader(); left > 0; left--) {
                        if (pages.size() == MAX_PAGES) {
                            throw new WireException(Reason.TOO_LARGE, "more than " + pages.size() + " pages");
                        }
                        pages.add(reader.readBytes(limit));
                    }
                }
                case ROOT -> root = reader.readBytes(Pages.FINGERPRINT_BYTES);
                default -> tag = reader.readString(MAX_NAME);
            }
        }
        for (Kind kind : Kind.values()) {
            if (kind.tag().equals(tag) && root.length() == Pages.FINGERPRINT_BYTES) {
                return new VersionMessage(type, from, new Version.Id(owner, kind, root), base, pages);
            }
        }
        throw new WireException(Reason.MALFORMED, "a message that names no version of an attachment");
    }
}
