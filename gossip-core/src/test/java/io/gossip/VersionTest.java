package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** All POMs and pages name the version of the root POM. {@code release/set-version} changes them together. */
class VersionTest {

    private static final Path ROOT = Path.of("..");
    private static final Set<String> NO_SOURCES = Set.of(".git", "target", "node_modules");

    /** One of our artifacts with a literal version, as Maven or Gradle writes it. */
    private static final Pattern ARTIFACT = Pattern.compile(
            "(?:<artifactId>gossip-[\\w-]+</artifactId>\\s*<version>|:gossip-[\\w-]+:)(\\d[\\w.-]*\\w)");

    private static final Map<String, String> sources = new TreeMap<>();
    private static String version;

    @BeforeAll
    static void readSources() throws IOException {
        read(ROOT);
        version = find(ARTIFACT, "pom.xml").get(0);
    }

    @Test
    void allPomsAndPagesNameTheSameVersion() {
        List<String> others = new ArrayList<>();
        for (String file : sources.keySet()) {
            find(ARTIFACT, file).stream()
                    .filter(named -> !named.equals(version))
                    .forEach(named -> others.add(file + " names " + named));
        }

        assertThat(others).as("versions other than %s", version).isEmpty();
        assertThat(find(ARTIFACT, "README.md")).isNotEmpty();
    }

    @Test
    void theChangelogAndTheTableOfVersionsBeginWithThisVersionAndListTheSameOnes() {
        List<String> headings = find(Pattern.compile("(?m)^## (.*)"), "CHANGELOG.md");
        List<String> rows = find(Pattern.compile("(?m)^\\| (\\d.*?) \\|"), "docs/upgrading.md");

        assertThat(headings).startsWith(version.replace("-SNAPSHOT", " (not released yet)"));
        assertThat(rows).isEqualTo(headings);
    }

    private static List<String> find(Pattern pattern, String file) {
        return pattern.matcher(sources.get(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void read(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry) && !NO_SOURCES.contains(name)) {
                    read(entry);
                } else if (name.equals("pom.xml") || name.endsWith(".md")) {
                    sources.put(ROOT.relativize(entry).toString().replace('\\', '/'), Files.readString(entry));
                }
            }
        }
    }
}
