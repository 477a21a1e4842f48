package io.gossip.interop;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What worked, as the first part of {@code docs/interop.md}; neither dates nor times, so that equal outcomes are equal texts. Runs may add to it at the same time. */
final class InteropTable {

    private static final String INTRODUCTION = """
            # Interoperability

            Two tests with real Java and Go nodes write this page, and fail if their results differ from it: `InteropMatrixIT` the tables of memberlist,
            `SerfMatrixIT` that of Serf. With `-Pall-tests -Dgossip.interop.write=true` they update the page.

            In the tables of memberlist, a row is a setting that all nodes share, and a column is what one node does and the other one must notice.
            **yes**: a Java node did it and a Go node noticed, and the reverse. Each row was run twice, with Java joining Go and Go joining Java. The node
            that joined is killed, then another one joins and leaves. Before the first deliberate fault, no node rejected any input or logged a warning.

            A node sends a TCP ping when another one does not answer over UDP. To cause that, the test loses all datagrams of the Java node for a while.

            For a serf agent, meta is a tag, and a user message is a user event, which the agent sends by gossip.

            Two more tests: `GoSerfInteropIT` covers joining, tags, failures and leaving with Serf. `MixedClusterInteropIT` checks that three nodes of each
            language share a cluster for a minute without suspecting each other.
            """;

    private final Map<GoKind, String> versions = new EnumMap<>(GoKind.class);
    private final Map<GoKind, Map<Setting, Map<Operation, Set<Language>>>> done = new EnumMap<>(GoKind.class);

    /** Keeps which release the Go node is. */
    synchronized void version(GoKind kind, String text) {
        versions.put(kind, text);
    }

    /** Keeps that a node of this language did it and the other one noticed. */
    synchronized void worked(GoKind kind, Setting setting, Operation operation, Language by) {
        done.computeIfAbsent(kind, any -> new HashMap<>())
                .computeIfAbsent(setting, any -> new EnumMap<>(Operation.class))
                .computeIfAbsent(operation, any -> EnumSet.noneOf(Language.class))
                .add(by);
    }

    /** The document. */
    synchronized String text() {
        return INTRODUCTION + Stream.of(GoKind.values()).map(this::section).collect(Collectors.joining());
    }

    private String section(GoKind kind) {
        List<String> notes = new ArrayList<>();
        StringBuilder text =
                new StringBuilder("\n## ").append(versions.get(kind)).append("\n\n");
        text.append(row("setting", Stream.of(Operation.values()).map(operation -> operation.title)));
        text.append(row("---", Stream.of(Operation.values()).map(operation -> "---")));
        for (Setting setting : Setting.ALL) {
            text.append(row(
                    setting.name() + note(notes, kind.remark(setting)),
                    Stream.of(Operation.values()).map(operation -> entry(notes, kind, setting, operation))));
        }
        for (int i = 0; i < notes.size(); i++) {
            text.append('\n').append(i + 1).append(". ").append(notes.get(i)).append(".\n");
        }
        return text.toString();
    }

    private String entry(List<String> notes, GoKind kind, Setting setting, Operation operation) {
        @Nullable String whyNot = kind.whyNot(setting);
        if (whyNot != null) {
            return "not possible" + note(notes, whyNot);
        }
        Set<Language> by = done.getOrDefault(kind, Map.of())
                .getOrDefault(setting, Map.of())
                .getOrDefault(operation, Set.of());
        String reasons = "";
        for (Language language : Language.values()) {
            @Nullable String reason = kind.whyNot(operation, language);
            if (reason == null && !by.contains(language)) {
                return "**NO**";
            }
            reasons += note(notes, reason);
        }
        return "yes" + reasons;
    }

    /** A reference to a note, which is added if it is new. */
    private static String note(List<String> notes, @Nullable String text) {
        if (text == null) {
            return "";
        }
        if (!notes.contains(text)) {
            notes.add(text);
        }
        return " (" + (notes.indexOf(text) + 1) + ")";
    }

    static String row(String first, Stream<String> others) {
        return Stream.concat(Stream.of(first), others).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
