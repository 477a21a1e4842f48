package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.runtime.ConfigurationException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class AgentDefaultsTest {

    private static final String SIDECAR = "gossip.registration.service-name=search gossip.agent.check=";
    private static final String WEB = "spring.main.web-application-type";

    @Test
    void aSidecarAndAWriterHaveAWebServerIfTheyHaveAPort() {
        assertThat(defaults("gossip.agent.check="))
                .containsEntry("server.port", 7980)
                .doesNotContainKey(WEB);
        assertThat(defaults(SIDECAR + "tcp://localhost:1")).containsEntry(WEB, "none");
        assertThat(defaults("gossip.agent.file=target/cluster.json")).containsEntry(WEB, "none");
        assertThat(defaults(SIDECAR + "tcp://localhost:1 server.port=7981")).doesNotContainKey(WEB);
    }

    @Test
    void thePortMinusOneSwitchesTheWebServerOff() {
        assertThat(defaults("server.port=-1")).containsEntry(WEB, "none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://localhost:8000/health                            |          | 8000 | false
            http://127.0.0.1                                        |          | 80   | false
            https://[::1]?deep                                      |          | 443  | true
            https://localhost:8443 gossip.registration.port=8000    |          | 8443 | false
            tcp://search_1:5432                                     | search_1 | 5432 | false
            tcp://[fd00::1]:5432                                    | fd00::1  | 5432 | false
            """)
    void theCheckSaysWhereTheServiceIs(String check, String host, int port, boolean secure) {
        Map<String, Object> defaults = defaults(SIDECAR + check);

        assertThat(defaults.get("gossip.registration.host")).isEqualTo(host);
        assertThat(defaults)
                .containsEntry("gossip.registration.port", port)
                .containsEntry("gossip.registration.secure", secure);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            gossip.agent.check=localhost:8000               | gossip.agent.check is 'localhost:8000', but must be http://
            gossip.agent.check=tcp://localhost              | gossip.agent.check is 'tcp://localhost', but
            gossip.agent.check=tcp://localhost:1/health     | gossip.agent.check is 'tcp://localhost:1/health', but
            gossip.agent.check=http://localhost:65536       | gossip.agent.check is 'http://localhost:65536', but
            gossip.agent.check=http://localhost/%?t=SECRET  | gossip.agent.check is 'http://localhost/%?...', but
            gossip.agent.check=http://me:SECRET@localhost   | gossip.agent.check is 'http://...@localhost', but
            gossip.agent.check-interval=5                   | gossip.agent.check-interval is '5', but must be a duration from 100ms
            gossip.agent.check-timeout=2h                   | gossip.agent.check-timeout is '2h', but
            gossip.agent.check-timeout=soon                 | gossip.agent.check-timeout is 'soon', but
            gossip.agent.file=missing/cluster.json          | gossip.agent.file is 'missing/cluster.json', but must be a regular file
            gossip.agent.file=src                           | gossip.agent.file is 'src', but
            gossip.agent.chek=tcp://localhost:1             | gossip.agent.chek is unknown, but must be one of gossip.agent.check,
            gossip.agent.eureka.enable=true                 | gossip.agent.eureka.enable is unknown, but
            gossip.agent.eureka.pasword=SECRET              | gossip.agent.eureka.pasword is unknown, but
            gossip.enabled=false                            | gossip.enabled is false, but must be true
            gossip.remote.urls=https://a                    | gossip.remote.urls is set, but must be absent
            gossip.agent.check=tcp://localhost:1            | gossip.registration.service-name is missing, but
            """)
    void anInvalidPropertyIsNamedWithItsValue(String property, String message) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> defaults(property))
                .withMessageStartingWith(message)
                .withMessageNotContaining("SECRET");
    }

    @Test
    void aSidecarNeedsTheRegistration() {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> defaults(SIDECAR + "tcp://localhost:1 gossip.registration.enabled=false"))
                .withMessageStartingWith("gossip.registration.enabled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabled", "port", "address", "password", "servers", "servers[1]", "warm-up", "warmUp"})
    void thePropertiesOfTheEurekaServerAreKnown(String name) {
        assertThat(defaults("gossip.agent.eureka." + name + "=value")).isNotEmpty();
    }

    @Test
    void variablesAreReadAndThoseOfKubernetesAreLeftAlone() {
        MockEnvironment environment = environment("gossip.agent.eureka.enabled=true");
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of("GOSSIP_AGENT_PORT", "tcp://10.0.0.1:7946", "GOSSIP_AGENT_CHECK_INTERVAL", " '5s' ")));

        assertThat(AgentProperties.of(environment))
                .isEqualTo(new AgentProperties(null, Duration.ofSeconds(5), Duration.ofSeconds(3), null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost/?token=a'", "\"http://localhost/?token=a'\""})
    void aTokenInTheCheckKeepsAQuoteAtItsEnd(String url) {
        assertThat(AgentProperties.of(environment("gossip.agent.check=" + url)).check())
                .extracting(check -> check.uri().getQuery())
                .isEqualTo("token=a'");
    }

    private static Map<String, Object> defaults(String properties) {
        return AgentDefaults.of(environment(properties));
    }

    private static MockEnvironment environment(String properties) {
        MockEnvironment environment = new MockEnvironment();
        for (String property : properties.split(" ", -1)) {
            String[] parts = property.split("=", 2);
            environment.setProperty(parts[0], parts[1]);
        }
        ConfigurationPropertySources.attach(environment);
        return environment;
    }
}
