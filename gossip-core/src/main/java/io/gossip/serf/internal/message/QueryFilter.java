package io.gossip.serf.internal.message;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gossip.serf.Query;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects the members that should answer a query: all conditions must hold (serf protocol reference, section 3.6).
 *
 * @param nodes the names, one set for each condition
 * @param tags the expressions, one entry for each condition
 */
public record QueryFilter(List<Set<String>> nodes, List<TagMatches> tags) {

    /** A condition on the value of one tag; a missing tag counts as an empty one. */
    record TagMatches(String tag, Pattern expression) {}

    private static final int NODES = 0;
    private static final int TAG = 1;

    private static final int NAME = 0;
    private static final int EXPRESSION = 1;
    private static final FieldNames TAG_FIELDS = FieldNames.inDeclarationOrder("Tag", "Expr");

    /** Expressions are compiled on the event loop. One with nested repetitions could take seconds and gigabytes. */
    private static final int MAX_REPETITIONS = 1_000;

    private static final java.util.regex.Pattern REPETITION =
            java.util.regex.Pattern.compile("\\{(\\d+)(?:,(\\d*))?\\}");

    public boolean matches(String name, Map<String, String> values) {
        return nodes.stream().allMatch(names -> names.contains(name))
                && tags.stream()
                        .allMatch(condition -> condition
                                .expression
                                .matcher(values.getOrDefault(condition.tag, ""))
                                .find());
    }

    /** The conditions of a query as they are sent. */
    public static List<Bytes> encode(Query query) {
        List<Bytes> filters = new ArrayList<>();
        if (!query.nodes().isEmpty()) {
            WireOutput out = new WireOutput(64);
            out.put(NODES);
            MsgpackWriter writer = new MsgpackWriter(out);
            writer.writeArrayHeader(query.nodes().size());
            query.nodes().forEach(writer::writeString);
            filters.add(out.toBytes());
        }
        query.tags().forEach((tag, expression) -> {
            WireOutput out = new WireOutput(64);
            out.put(TAG);
            MsgpackWriter writer = new MsgpackWriter(out);
            writer.writeMapHeader(2);
            writer.field(TAG_FIELDS, EXPRESSION).writeString(expression);
            writer.field(TAG_FIELDS, NAME).writeString(tag);
            filters.add(out.toBytes());
        });
        return filters;
    }

    /**
     * Reads the conditions of a query.
     *
     * @throws WireException if one of them is malformed or of an unknown kind; the query is then not for this node
     */
    public static QueryFilter decode(List<Bytes> filters) throws WireException {
        List<Set<String>> nodes = new ArrayList<>();
        List<TagMatches> tags = new ArrayList<>();
        for (Bytes filter : filters) {
            int kind = filter.isEmpty() ? -1 : filter.at(0);
            if (kind != NODES && kind != TAG) {
                throw new WireException(Reason.UNKNOWN_TYPE, "a query filter of an unknown kind");
            }
            MsgpackReader reader = new MsgpackReader(filter.asBuffer().position(1));
            if (kind == NODES) {
                Set<String> names = new HashSet<>();
                for (int left = reader.readArrayHeader(); left > 0; left--) {
                    names.add(reader.readString(SerfMessage.MAX_NAME));
                }
                nodes.add(names);
            } else {
                tags.add(readTag(reader, filter.length()));
            }
        }
        return new QueryFilter(nodes, tags);
    }

    private static TagMatches readTag(MsgpackReader reader, int limit) throws WireException {
        String tag = "";
        String expression = "";
        StructFields fields = reader.readStruct(TAG_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            if (field == NAME) {
                tag = reader.readString(limit);
            } else {
                expression = reader.readString(limit);
            }
        }
        return new TagMatches(tag, compile(expression));
    }

    private static Pattern compile(String expression) throws WireException {
        double single = 0;
        double nested = 1;
        for (java.util.regex.Matcher found = REPETITION.matcher(expression); found.find(); ) {
            double min = Double.parseDouble(found.group(1));
            String most = found.group(2);
            double count = Math.max(1, most == null || most.isEmpty() ? min : Double.parseDouble(most));
            if (found.start() > 0 && ")}?*+".indexOf(expression.charAt(found.start() - 1)) >= 0) {
                nested *= count; // may repeat all others
            } else {
                single += count;
            }
        }
        if (Math.max(1, single) * nested > MAX_REPETITIONS) {
            throw new WireException(
                    Reason.TOO_LARGE, "a regular expression with more than " + MAX_REPETITIONS + " repetitions");
        }
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException malformed) {
            throw new WireException(Reason.MALFORMED, "a malformed regular expression: " + malformed.getDescription());
        }
    }
}
