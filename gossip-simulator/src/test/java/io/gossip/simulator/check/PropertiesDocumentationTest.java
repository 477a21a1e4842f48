package io.gossip.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.chaos.Drill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual links to the lists of rules, so each rule in them must lead to the code that checks it. */
class PropertiesDocumentationTest {

    private static final Path CODE = Path.of("src/main/java/io/gossip/simulator");

    /** {@link Safety#remark()} is set for the rules that are checked elsewhere. */
    @ParameterizedTest
    @EnumSource
    void aSafetyRuleIsNamedByTheCodeThatChecksIt(Safety rule) throws IOException {
        Pattern name = Pattern.compile("\\b" + rule + "\\b");
        boolean named = false;
        for (String folder : List.of("check", "chaos")) {
            try (Stream<Path> files = Files.list(CODE.resolve(folder))) {
                for (Path file :
                        files.filter(each -> !each.endsWith("Safety.java")).toList()) {
                    named |= name.matcher(Files.readString(file)).find();
                }
            }
        }

        assertThat(named || rule.remark().isPresent()).isTrue();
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
