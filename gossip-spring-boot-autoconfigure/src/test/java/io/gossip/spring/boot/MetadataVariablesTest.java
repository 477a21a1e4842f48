package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.serf.Serf;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class MetadataVariablesTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    AutoServiceRegistrationAutoConfiguration.class,
                    GossipServiceRegistryAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=");

    @ParameterizedTest
    @CsvSource({
        "GRPC_PORT, gRPC_port",
        "GRPCPORT, gRPC_port",
        "MANAGEMENT_CONTEXT_PATH, management.context-path",
        "MANAGEMENT_CONTEXTPATH, management.context-path",
        "CONFIGPATH, configPath",
        "API_VERSION, API_VERSION"
    })
    void aVariableSetsAKeyThatItCannotSpell(String variable, String key) {
        GossipProperties properties =
                bind(Map.of("GOSSIP_REGISTRATION_METADATA_" + variable, "1", "GOSSIP_TAGS_" + variable, "2"), Map.of());

        assertThat(properties.registration().metadata()).containsEntry(key, "1");
        assertThat(properties.tags()).containsEntry(key, "2");
    }

    @Test
    void aVariableOverridesAFile() {
        GossipProperties properties = bind(
                Map.of("GOSSIP_REGISTRATION_METADATA_GRPC_PORT", "1"),
                Map.of("gossip.registration.metadata.gRPC_port", "2"));

        assertThat(properties.registration().metadata()).isEqualTo(Map.of("gRPC_port", "1", "grpc.port", "1"));
    }

    @Test
    void aFileSetsOnlyTheKeyAsItIsWritten() {
        GossipProperties properties = bind(Map.of(), Map.of("gossip.registration.metadata.grpc.port", "2"));

        assertThat(properties.registration().metadata()).isEqualTo(Map.of("grpc.port", "2"));
    }

    @ParameterizedTest
    @CsvSource({"19090, 19090", "${server.port}, 8080"})
    void theServiceIsOfferedWithTheKey(String value, String offered) {
        runner.withPropertyValues("spring.application.name=billing", "gossip.registration.port=8080")
                .withInitializer(context ->
                        setVariables(context.getEnvironment(), Map.of("GOSSIP_REGISTRATION_METADATA_GRPC_PORT", value)))
                .run(context -> await().untilAsserted(() ->
                        assertThat(context.getBean(Serf.class).self().tags()).containsEntry("gRPC_port", offered)));
    }

    private static GossipProperties bind(Map<String, Object> variables, Map<String, Object> file) {
        StandardEnvironment environment = new StandardEnvironment();
        setVariables(environment, variables);
        environment.getPropertySources().addLast(new MapPropertySource("application.yml", file));
        return GossipProperties.of(Binder.get(environment));
    }

    private static void setVariables(ConfigurableEnvironment environment, Map<String, Object> variables) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
    }
}
