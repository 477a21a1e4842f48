package io.gossip.agent.reference;

import static io.gossip.agent.reference.Page.code;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/agent.md}. */
class AgentReferenceTest {

    private static final String PARSER = "record CommandLine(";

    private final Object[] statuses = Code.type("agent.ExitStatus").getEnumConstants();

    @Test
    void thePageListsTheCommandsOptionsAndExitStatuses() throws IOException {
        Page page = new Page("agent.md");
        page.putAll("command", Code.words(Code.type("agent.CommandLine$Command")));
        page.put("command run", "none");
        page.put("command version", code("--version"));
        page.putAll("command", Code.find(PARSER, "case \"([a-z-]+)\""));
        page.putAll("option", Code.find(PARSER, "\"(--?[a-z][a-z-]*)\""));
        for (Object status : statuses) {
            page.put("status " + status, Code.call(status, "code"));
        }
        page.put("settings-file", setting("agent.GossipAgent", "CONFIG_NAME", "spring.config.name"));
        page.put("service-name", setting("agent.AgentDefaults", "GENERAL", "spring.application.name"));
        page.put("help", Code.help().strip());

        page.check();
    }

    @Test
    void theHelpListsTheExitStatuses() throws IOException {
        assertThat(Pattern.compile("(?m)^ +(\\d+) ")
                        .matcher(Code.help())
                        .results()
                        .map(match -> match.group(1)))
                .containsExactlyElementsOf(Stream.of(statuses)
                        .map(status -> Code.call(status, "code").toString())
                        .toList());
    }

    private static Object setting(String type, String constant, String property) {
        return ((Map<?, ?>) Code.constant(type, constant)).get(property);
    }
}
