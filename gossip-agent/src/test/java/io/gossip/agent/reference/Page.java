package io.gossip.agent.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/**
 * A page in {@code docs/reference}. Its template has the explanations, and a placeholder such as
 * {@code {{meter gossip.nodes}}} for each fact that comes from the code. Facts and placeholders must match, so nothing
 * can be added to the code or removed from it without a change of the template.
 */
final class Page {

    private static final String WRITE = "gossip.reference.write";
    private static final String COMMAND = "mvn test -pl gossip-agent -am -Dtest='*ReferenceTest'"
            + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";
    private static final String TEMPLATES = "gossip-agent/src/test/resources/io/gossip/agent/reference/";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(.+?)}}");

    private final String name;
    private final Map<String, String> facts = new TreeMap<>();

    Page(String name) {
        this.name = name;
        put("notice", "This page is generated from the code and [a template](../../" + TEMPLATES + name + ").");
    }

    /** Replaces the placeholder with the value. Several values become the cells of a table. */
    void put(String placeholder, Object... cells) {
        facts.put(placeholder, Stream.of(cells).map(Object::toString).collect(Collectors.joining(" | ")));
    }

    /** Replaces the placeholder {@code kind name} with the name as code, for each name. */
    void putAll(String kind, Collection<String> names) {
        names.forEach(each -> put(kind + " " + each, code(each)));
    }

    /** Compares the committed page with the generated one, after it has rewritten the page if it is asked to. */
    void check() throws IOException {
        String template = new ClassPathResource(name, Page.class).getContentAsString(UTF_8);
        Set<String> placeholders = PLACEHOLDER
                .matcher(template)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        assertThat(facts.keySet().stream().filter(fact -> !placeholders.contains(fact)))
                .as("What the code has and the page lacks. Add it to %s%s, and run: %s", TEMPLATES, name, COMMAND)
                .isEmpty();
        assertThat(placeholders.stream().filter(placeholder -> !facts.containsKey(placeholder)))
                .as("What the page has and the code lacks. Remove it from %s%s, and run: %s", TEMPLATES, name, COMMAND)
                .isEmpty();

        String generated = PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(facts.get(match.group(1))))
                .replaceAll("(?<=\\|) {2}(?=\\|)", " ");
        Path file = Path.of("..", "docs", "reference", name);
        if (Boolean.getBoolean(WRITE)) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("The page differs from the code or its template. To generate it again, run: %s", COMMAND)
                .usingCharset(UTF_8)
                .hasContent(generated);
    }

    static String code(Object text) {
        return "`" + text + "`";
    }

    /** The words as code, separated by commas. */
    static String codes(Collection<String> words) {
        return words.stream().map(Page::code).collect(Collectors.joining(", "));
    }

    /** The words as code, with a conjunction before the last one. */
    static String codes(List<String> words, String conjunction) {
        int last = words.size() - 1;
        return codes(words.subList(0, last)) + " " + conjunction + " " + code(words.get(last));
    }
}
