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

            Gossip's Java nodes can share a cluster with *Go nodes*: programs that use HashiCorp's Go libraries memberlist or Serf. One such program is
            HashiCorp's `serf` agent, which is what "agent" means on this page. Everything below works in both directions, except where a note says otherwise.
            Debian's `serf` package does not support labels, so it cannot join a cluster that has one. The manual explains the other [terms](reference/terms.md).

            Tests with real nodes generate this page, and fail if their results differ from it. `InteropMatrixIT` generates the first two tables, and
            `SerfMatrixIT` generates the last one. [Tests and checks](design/testing.md#generated-pages) has the command that updates the page.

            The first two tables test the memberlist layer with one Java node and one Go node. A row is a setting that both nodes share. A column is something
            that one node does, or that happens to it. **yes** means that the other node saw the effect, whether it was the Java node or the Go node.

            * Each row runs twice: once the Java node joins the Go node, and once the reverse. For the last two columns, the test kills the node that has joined,
              and then lets another node join and leave. Until the test causes its first fault, no node rejected any input or logged a warning.
            * *Plain* means compressed, but without encryption or a label. *Encryption version 1* is the default, and version 0 is memberlist's older format.
              In the last row, something in front of the nodes removes the label from incoming messages, as a proxy that routes by label would.
            * *Meta* is the data that a node announces about itself, and a *user message* is a message from one application to another. For the agent, the test
              uses a tag as meta, and an event as the user message.
            * A probe pings a node over UDP, and over TCP if there is no answer. To cause the TCP ping, the test drops all UDP packets of the Java node for a while.

            There are two more tests. `GoSerfInteropIT` covers joining, tags, failures and leaving with Serf. `MixedClusterInteropIT` checks that three Java nodes
            and three Go nodes share a cluster for a minute, and that none suspects another of having failed.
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
