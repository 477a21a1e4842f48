package io.gossip.spring.boot.internal.migration;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the table of properties in {@code docs/reference/registries.md}. */
class RegistriesReferenceTest {

    private static final Path PAGE = Path.of("../docs/reference/registries.md");
    private static final String WRITE = "gossip.reference.write";
    private static final String HEAD =
            "| | Eureka | Consul | Nacos | Gossip | remarks |\n| --- | --- | --- | --- | --- | --- |\n";

    @Test
    void thePageHasTheTableFromWhichTheStarterWarns() throws IOException {
        String table = PropertyEquivalent.ALL.stream().map(this::row).collect(joining("", HEAD, ""));
        if (Boolean.getBoolean(WRITE)) {
            String page = Files.readString(PAGE);
            Files.writeString(PAGE, page.replaceFirst("(?m)(^\\|.*\\n)+", Matcher.quoteReplacement(table)));
        }

        assertThat(Files.readString(PAGE))
                .as("To generate the table again, run this test with -D%s=true", WRITE)
                .containsIgnoringNewLines(table + "## ");
    }

    @Test
    void everyEquivalentIsAPropertyOfGossip() throws IOException {
        String reference = Files.readString(PAGE.resolveSibling("properties.md"));

        assertThat(PropertyEquivalent.ALL.stream()
                        .flatMap(row -> Stream.concat(Stream.of(row.gossip()), row.alternatives().stream()))
                        .filter(property -> property.startsWith("gossip."))
                        .map(property -> property.replaceFirst("=.*|\\.\\*|(?<=metadata|tags)\\..*", "")))
                .isNotEmpty()
                .allMatch(name -> reference.contains("| `" + name + "` |"));
    }

    private String row(PropertyEquivalent row) {
        return Stream.of(
                        row.subject(),
                        code(row.eureka()),
                        code(row.consul()),
                        code(row.nacos()),
                        code(List.of(row.gossip())),
                        (row.caution() + " " + row.remark()).strip())
                .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
                .collect(joining("|", "|", "|\n"));
    }

    private static String code(List<String> properties) {
        return properties.stream()
                .filter(property -> !property.isEmpty())
                .map(property -> "`"
                        + property.replace(PropertyEquivalent.CONSUL, "").replace(PropertyEquivalent.NACOS, "") + "`")
                .collect(joining(", "));
    }
}
