package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

class SettingsFileTest {

    @TempDir
    Path folder;

    private final List<String> infos = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "gossip-agent.yml, UTF-8, false",
        "gossip-agent.YML, UTF-8, false",
        "Gossip-Agent.Yaml, UTF-8, true",
        "gossip-agent.yml, UTF-16LE, true",
        "GOSSIP-AGENT.PROPERTIES, UTF-8, false",
        "gossip-agent.properties, UTF-8, true",
        "gossip-agent.properties, UTF-16LE, true",
        "gossip-agent.properties, UTF-16BE, true"
    })
    void anotherSpellingGivesTheSameSettings(String name, Charset encoding, boolean mark) throws IOException {
        Path file =
                Files.writeString(folder.resolve(name), (mark ? "\ufeff" : "") + "gossip.label: blue\r\n", encoding);

        assertThat(read(folder + "/").getProperty("gossip.label")).isEqualTo("blue");
        assertThat(read(file.toString()).getProperty("gossip.label")).isEqualTo("blue");
        assertThat(infos).hasSize(2).allMatch(("Read the settings in " + file)::equalsIgnoreCase);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " \n", "\ufeff", "# gossip.label: blue", "---", "gossip:", "gossip.label=blue", "label: blue"
            })
    void warnsOfAFileThatSetsNothing(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("gossip-agent.yml"), text);

        read(folder + "/");

        assertThat(warnings).singleElement().asString().startsWith("The file " + file + " is empty or has no settings");
        assertThat(infos).isEmpty();
    }

    @Test
    void saysSoIfThereIsNoFile() throws IOException {
        Files.writeString(folder.resolve("gossip-agent.yml.txt"), "gossip.label: blue");

        read(folder + "/");

        assertThat(infos).singleElement().asString().startsWith("Found no file of settings");
    }

    private ConfigurableEnvironment read(String location) {
        ConfigurableEnvironment environment = Variables.environment("");
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of("spring.config.name", "gossip-agent", "spring.config.location", "file:" + location)));
        ConfigDataEnvironmentPostProcessor.applyTo(environment, SettingsFile.inAnyCase(), null);
        SettingsFile.report(environment, infos::add, warnings::add);
        return environment;
    }
}
