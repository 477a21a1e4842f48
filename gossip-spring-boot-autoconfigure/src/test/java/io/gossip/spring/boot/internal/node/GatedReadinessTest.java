package io.gossip.spring.boot.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.LoggedWarnings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class GatedReadinessTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    ApplicationAvailabilityAutoConfiguration.class,
                    AvailabilityProbesAutoConfiguration.class,
                    HealthContributorRegistryAutoConfiguration.class,
                    HealthEndpointAutoConfiguration.class))
            .withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false));

    @ParameterizedTest
    @CsvSource({
        "ready, org.springframework.boot.health, true",
        "'', org.springframework.boot.health, false",
        "ready, none, false"
    })
    void warnsIfActuatorIsMissing(String name, String hiddenPackage, boolean warns) {
        String log = LoggedWarnings.of(
                GossipAutoConfiguration.class,
                () -> new ApplicationContextRunner()
                        .withClassLoader(new FilteredClassLoader(hiddenPackage))
                        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
                        .withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false))
                        .withPropertyValues("gossip.ready-members=" + name)
                        .run(context -> assertThat(context).hasNotFailed()));

        assertThat(log.contains("Add spring-boot-starter-actuator")).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({
        "ready, probes.enabled=true, false",
        "ready, group.readiness.include=readinessState, false",
        "ready, group.readiness.include=*, false",
        "ready, group.readiness.include=livenessState, true",
        "ready, group.readiness.exclude=readinessState, true",
        "ready, probes.enabled=false, true",
        "'', group.readiness.include=livenessState, false"
    })
    void warnsIfTheProbeDoesNotAskTheGate(String name, String setting, boolean warns) {
        String log = LoggedWarnings.of(
                GatedReadiness.class,
                () -> runner.withPropertyValues("gossip.ready-members=" + name, "management.endpoint.health." + setting)
                        .run(context -> assertThat(context).hasNotFailed()));

        assertThat(log.contains("gossip.ready-members has no effect")).isEqualTo(warns);
    }
}
