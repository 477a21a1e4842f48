package io.gossip.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.chaos.Drill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual lists what is checked. */
class PropertiesDocumentationTest {

    private static final Path CODE = Path.of("src/main/java/io/gossip/simulator");

    /** The name of the rule leads to its code: the manual names the class, and violations name the rule. */
    @ParameterizedTest
    @EnumSource
    void listsSafetyRulesWithTheClassesThatCheckThem(Safety rule) throws IOException {
        String checkedBy = checkedBy(rule, rule.meaning());
        if (rule.remark().isPresent()) {
            assertThat("checked by " + checkedBy).isEqualTo(rule.remark().get());
            return;
        }
        String file = checkedBy.replace("`", "") + ".java";
        Path code = Files.exists(CODE.resolve("check").resolve(file)) ? CODE.resolve("check") : CODE.resolve("chaos");
        assertThat(Files.readString(code.resolve(file))).containsPattern("\\b" + rule + "\\b");
    }

    @ParameterizedTest
    @EnumSource
    void listsLivenessRulesWithTheirDrills(Liveness rule) throws IOException {
        assertThat(rule.part()).contains(checkedBy(rule, rule.meaning()));
    }

    /** The last cell of the rule's row. */
    private static String checkedBy(Enum<?> rule, String meaning) throws IOException {
        String row = "| " + rule + " | " + meaning + " | ";
        assertThat(manual()).contains("\n" + row);
        return manual().lines()
                .filter(line -> line.startsWith(row))
                .map(line -> line.substring(row.length(), line.length() - " |".length()))
                .findFirst()
                .orElseThrow();
    }

    private static String manual() throws IOException {
        return Files.readString(Path.of("../docs/simulator.md"));
    }

    /** "mass restart" is a drill, "always" is not. */
    @Test
    void livenessRulesNameExistingDrills() {
        Set<String> drills = Stream.of(Drill.values())
                .map(drill -> drill.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.toSet());
        Set<String> named = Stream.of(Liveness.values())
                .flatMap(property -> property.part().stream())
                .flatMap(part -> Stream.of(part.split(", ")))
                .collect(Collectors.toSet());

        named.removeAll(Set.of("always", "recovery", "quiet"));
        assertThat(drills).containsAll(named);
    }
}
