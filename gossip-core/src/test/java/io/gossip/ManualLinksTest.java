package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ManualLinksTest {

    private static final Pattern LINK = Pattern.compile("]\\((?!http)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"(.*?)\">");

    @ParameterizedTest
    @MethodSource("pages")
    void everyLinkLeadsToAFileAndAHeading(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Matcher link = LINK.matcher(textOf(page)); link.find(); ) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            if (!Files.exists(target)
                    || (link.group(2) != null && !anchorsOf(target).contains(link.group(2)))) {
                broken.add(link.group());
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyFormerAddressStillLeadsSomewhere() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/former-addresses.txt"))) {
            if (!line.startsWith("#")) {
                List<String> words = List.of(line.split(" "));
                assertThat(anchorsOf(Path.of("../docs", words.get(0))))
                        .as(words.get(0))
                        .containsAll(words.subList(1, words.size()));
            }
        }
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.list(Path.of(".."));
                Stream<Path> docs = Files.walk(Path.of("../docs"))) {
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
    }

    /** Those that are written out, and those that GitHub derives from the headings. */
    private static List<String> anchorsOf(Path page) throws IOException {
        String text = textOf(page);
        Stream<String> derived = HEADING.matcher(text)
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("(?U)[^\\w\\- ]", "").replace(' ', '-'));
        return Stream.concat(derived, ANCHOR.matcher(text).results().map(anchor -> anchor.group(1)))
                .toList();
    }

    private static String textOf(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?s)```.*?```", "");
    }
}
