package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules for guides in {@code CONTRIBUTING.md}. */
class GuidesTest {

    private static final Path DOCS = Path.of("../docs");
    private static final Set<String> OTHER_PAGES =
            Set.of("benchmarks.md", "interop.md", "lifeguard.md", "simulator.md");
    private static final int WORDS_IN_FIVE_MINUTES = 1_000;

    @ParameterizedTest
    @MethodSource("guides")
    void aGuideIsShortAndHasAtMostFiveLimits(Path guide) throws IOException {
        String text = Files.readString(guide);

        assertThat(text.split("\\s+").length).as("words").isLessThanOrEqualTo(WORDS_IN_FIVE_MINUTES);
        assertThat(text.lines().dropWhile(line -> !line.equals("## Limits")).filter(line -> line.startsWith("* ")))
                .hasSizeLessThanOrEqualTo(5);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void everyPropertyAndMeterThatAGuideNamesIsInTheReference(Path guide) throws IOException {
        String reference = Files.readString(DOCS.resolve("reference/properties.md"))
                + Files.readString(DOCS.resolve("reference/meters.md"));
        // What follows the name of a map is the user's key.
        String text = Files.readString(guide).replaceAll("(metadata|key-headers|fallbacks|gateways)\\.\\w+", "$1");

        assertThat(Pattern.compile("(?m)(?:`|--|^ *)(gossip\\.(?!yaml)[a-z.-]*[a-z])")
                        .matcher(text)
                        .results())
                .allSatisfy(name -> assertThat(reference.contains("`" + name.group(1)))
                        .as(name.group(1))
                        .isTrue());
    }

    static List<Path> guides() throws IOException {
        try (Stream<Path> pages = Files.list(DOCS)) {
            return pages.filter(page -> page.toString().endsWith(".md"))
                    .filter(page -> !OTHER_PAGES.contains(page.getFileName().toString()))
                    .toList();
        }
    }
}
