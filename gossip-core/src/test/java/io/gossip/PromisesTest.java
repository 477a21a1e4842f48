package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@code promises.txt}, which describes its own format, with the manual and the tests of all modules. */
class PromisesTest {

    private static final Path ROOT = Path.of("..");
    private static final Path LIST = Path.of("src/test/resources/promises.txt");
    private static final Pattern STRONG_WORD =
            Pattern.compile("(?i).{0,40}\\b(?:never|always|safe|rejected)\\b.{0,40}");
    private static final Pattern CODE_AND_LINKS = Pattern.compile("(?s)```.*?```|`[^`]*`|]\\([^)]*\\)");

    private record Promise(Path page, String phrase, List<String> tests) {}

    @Test
    void everyPhraseIsOnItsPage() throws IOException {
        assertThat(promises())
                .allSatisfy(promise -> assertThat(text(promise.page()).contains(promise.phrase()))
                        .as("the page has the phrase")
                        .isTrue());
    }

    @Test
    void everyNamedTestExists() throws IOException {
        List<Path> sources = testSources();
        List<String> missing = new ArrayList<>();
        for (Promise promise : promises()) {
            for (String test : promise.tests()) {
                if (!exists(test, sources)) {
                    missing.add(test);
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void everyStrongWordOfTheManualIsListed() throws IOException {
        List<Promise> promises = promises();
        for (Path page : manual()) {
            String rest = text(page);
            for (Promise promise : promises) {
                if (promise.page().equals(page)) {
                    rest = rest.replace(promise.phrase(), promise.phrase().replaceAll("\\w", ""));
                }
            }
            String prose = CODE_AND_LINKS.matcher(rest).replaceAll("");
            assertThat(STRONG_WORD.matcher(prose).results().map(MatchResult::group))
                    .as("words in %s that need a line in %s", page, LIST)
                    .isEmpty();
        }
    }

    @Test
    void everyRowOfTheSecurityPageHasATest() throws IOException {
        Path page = ROOT.resolve("SECURITY.md");
        List<String> tested = promises().stream()
                .filter(promise ->
                        promise.page().equals(page) && !promise.tests().isEmpty())
                .map(Promise::phrase)
                .toList();
        String withoutHeads = Files.readString(page).replaceAll("(?m)^\\|.*\\R\\| ---.*$", "");

        assertThat(withoutHeads.lines().filter(line -> line.startsWith("|")))
                .isNotEmpty()
                .allMatch(row -> tested.stream().anyMatch(row::contains));
    }

    private static List<Promise> promises() throws IOException {
        List<Promise> promises = new ArrayList<>();
        Path page = ROOT;
        for (String line : Files.readAllLines(LIST)) {
            if (line.startsWith("= ")) {
                page = ROOT.resolve(line.substring(2));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                String[] parts = line.split(" -> ");
                assertThat(parts).as(line).hasSize(2);
                promises.add(new Promise(
                        page, parts[0], parts[1].startsWith("(") ? List.of() : List.of(parts[1].split(" "))));
            }
        }
        return promises;
    }

    /** Without the measurements and the protocols, which report what was observed and what Go does. */
    private static List<Path> manual() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            Stream<Path> top =
                    Stream.of("README.md", "CHANGELOG.md", "SECURITY.md").map(ROOT::resolve);
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md") && !file.endsWith("benchmarks.md"))
                    .filter(file -> !file.getParent().endsWith("protocol"))
                    .toList();
        }
    }

    private static String text(Path page) throws IOException {
        return Files.readString(page).replaceAll("\\s+", " ");
    }

    /** Does not enter the folders of the build, in which files come and go. */
    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path parent : List.of(ROOT, ROOT.resolve("applications"))) {
            try (Stream<Path> modules = Files.list(parent)) {
                for (Path folder : modules.map(module -> module.resolve("src/test/java"))
                        .filter(Files::isDirectory)
                        .toList()) {
                    try (Stream<Path> files = Files.walk(folder)) {
                        files.forEach(sources::add);
                    }
                }
            }
        }
        return sources;
    }

    private static boolean exists(String test, List<Path> sources) throws IOException {
        int dot = test.indexOf('.');
        for (Path source : sources) {
            if (source.endsWith(test.substring(0, dot) + ".java")
                    && Files.readString(source).contains(" " + test.substring(dot + 1) + "(")) {
                return true;
            }
        }
        return false;
    }
}
