package io.gossip.simulator.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every property below {@code gossip} has an effect on simulated nodes, or is known to have none. */
class DocumentedPropertiesTest {

    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "properties.md");
    private static final Path MANUAL = Path.of("..", "docs", "simulator.md");

    /** The properties of the agent do not apply to simulated nodes. */
    private static final Pattern ROW =
            Pattern.compile("^\\| `(gossip\\.(?!agent\\.)[a-z.-]+)` +\\|", Pattern.MULTILINE);

    @Test
    void everyDocumentedPropertyIsKnownAndNoOther() throws IOException {
        Set<String> documented = ROW.matcher(Files.readString(DOCUMENT))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(documented).hasSizeGreaterThan(20);
        assertThat(GossipProperty.ALL).extracting(GossipProperty::name).containsExactlyInAnyOrderElementsOf(documented);
    }

    @Test
    void theTimersHaveTheDocumentedRanges() throws IOException {
        String page = Files.readString(DOCUMENT);

        assertThat(MemberlistValues.ALL)
                .allSatisfy(value -> assertThat(page)
                        .containsPattern("\\| `" + value.property() + "` .* from " + value.min() + " to " + value.max()
                                + "\\b"));
    }

    @Test
    void theManualOfTheSimulatorListsThePropertiesWithAnEffect() throws IOException {
        String manual = Files.readString(MANUAL);
        String list = manual.substring(manual.indexOf("### Your settings"), manual.indexOf("All [other properties]"));

        assertThat(GossipProperty.ALL)
                .allSatisfy(property -> assertThat(list.contains("`" + property.name() + "`"))
                        .as(property.name())
                        .isEqualTo(property.isUsed()));
    }
}
