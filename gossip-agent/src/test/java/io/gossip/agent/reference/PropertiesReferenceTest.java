package io.gossip.agent.reference;

import static io.gossip.agent.reference.Page.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipProperties;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Generates {@code docs/reference/properties.md}. The starter's texts are those of {@link GossipProperties}. */
class PropertiesReferenceTest {

    private static final String AGENT = "gossip.agent.";
    private static final String BY_DEFAULT = " By default ";
    private static final Pattern OURS = Pattern.compile("gossip\\..*|management\\..*gossip.*");

    /** Descriptions are plain text, in which quotes mark values, and properties have no mark. */
    private static final Pattern CODE =
            Pattern.compile("\"([^\"]+)\"|\\b((?:gossip|server|spring|management)\\.[\\w.=-]*\\w)");

    private final Page page = new Page("properties.md");
    private final List<String> agentNames = Code.texts(Code.constant("agent.AgentProperties", "NAMES"));
    private final MockEnvironment environment = new MockEnvironment()
            .withProperty(AGENT + "export.services", "billing")
            .withProperty(AGENT + "export.ssl-bundle", "regions")
            .withProperty(AGENT + "imports.west.urls", "https://localhost")
            .withProperty(AGENT + "imports.west.services", "billing");

    @Test
    void thePageListsThePropertiesOfTheStarterAndTheAgent() throws IOException {
        starterProperties().forEach(this::describe);
        page.put("well-known-keys", Page.codes(Code.texts(Code.constant("spring.boot.MetadataVariables", "KEYS"))));
        agentNames.forEach(name -> page.put("agent " + name.substring(AGENT.length()), code(name)));
        agentDefaults().forEach((name, value) -> page.put("default " + name, code(text(value))));
        page.put(
                "check-range",
                code(text(Code.constant("agent.AgentProperties", "MIN_DURATION"))) + " to "
                        + code(text(Code.constant("agent.AgentProperties", "MAX_DURATION"))));

        page.check();
    }

    /** The page has the names that the agent accepts in options and files, but a variable could set any other name. */
    @Test
    void theAgentReadsExactlyTheListedProperties() {
        Set<String> read = new TreeSet<>(Code.find("package io.gossip.agent", "\"(gossip\\.agent\\.[a-z.-]*[a-z])\""));
        environment.getPropertySources().addFirst(new PropertySource<>("records the names", read) {
            @Override
            public Object getProperty(String name) {
                if (name.startsWith(AGENT)) {
                    read.add(name.replaceAll("\\[\\d+]$", "").replace(".west.", ".<name>."));
                }
                return null;
            }
        });

        agentDefaults();
        Code.call(Code.type("agent.clusters.ImportSettings"), "of", environment);

        read.removeAll(Set.of(AGENT + "eureka", AGENT + "imports"));
        assertThat(read)
                .containsExactlyInAnyOrderElementsOf(agentNames.stream()
                        .map(name -> name.replace(".<service>", ""))
                        .toList());
    }

    @Test
    void theHelpHasTheAgentsPropertiesAndTheirDefaults() throws IOException {
        String help = Code.help().replace(".WEST.", ".<name>.").replace(".NAME=", ".<service>=");

        assertThat(Pattern.compile("--(gossip\\.agent\\.[^=]+)=")
                        .matcher(help)
                        .results()
                        .map(match -> match.group(1))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(agentNames);
        agentDefaults().forEach((name, value) -> {
            if (!(value instanceof Boolean)) {
                assertThat(help).containsPattern(Pattern.quote(AGENT + name) + "=.*default: " + text(value) + "\\R");
            }
        });
    }

    private void describe(JsonNode property) {
        String name = property.get("name").stringValue();
        String[] parts = property.get("description")
                .stringValue()
                .replaceAll("\\s+", " ")
                .split(BY_DEFAULT, 2);
        JsonNode declared = property.path("defaultValue");
        String value = declared.isValueNode() ? declared.asString() : "";
        String standard = value.isEmpty() ? "none" : code(value);
        if (parts.length == 2) {
            standard = markdown(parts[1].replaceFirst("\\.$", ""));
            assertThat(standard).as("the default of %s", name).contains(value.replaceAll("[${}]", ""));
        }
        page.put("property " + name, code(name), markdown(parts[0]), standard);
    }

    private static String markdown(String description) {
        return CODE.matcher(description).replaceAll("`$1$2`");
    }

    private Map<String, Object> agentDefaults() {
        Binder binder = Binder.get(environment);
        Object agent = Code.call(Code.type("agent.AgentProperties"), "of", environment);
        Object eureka = binder.bindOrCreate(AGENT + "eureka", Code.type("agent.eureka.EurekaProperties"));
        Object export = Code.call(Code.type("agent.clusters.ExportSettings"), "of", binder);
        return Map.of(
                "check-interval", Code.call(agent, "checkInterval"),
                "check-timeout", Code.call(agent, "checkTimeout"),
                "eureka.enabled", Code.call(eureka, "enabled"),
                "eureka.port", Code.call(eureka, "port"),
                "eureka.password-required", Code.call(eureka, "passwordRequired"),
                "eureka.warm-up", Code.call(eureka, "warmUp"),
                "export.port", Code.call(export, "port"));
    }

    /** A duration has the largest unit that fits. */
    private static String text(Object value) {
        if (value instanceof Duration duration) {
            for (ChronoUnit unit : List.of(ChronoUnit.HOURS, ChronoUnit.SECONDS, ChronoUnit.MILLIS)) {
                if (duration.truncatedTo(unit).equals(duration)) {
                    return DurationStyle.SIMPLE.print(duration, unit);
                }
            }
        }
        return value.toString();
    }

    private static List<JsonNode> starterProperties() throws IOException {
        List<JsonNode> properties = new ArrayList<>();
        for (Resource metadata : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            try (InputStream json = metadata.getInputStream()) {
                for (JsonNode property : JsonMapper.shared().readTree(json).path("properties")) {
                    if (OURS.matcher(property.get("name").stringValue()).matches()) {
                        properties.add(property);
                    }
                }
            }
        }
        return properties;
    }
}
