package io.gossip.spring.boot.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.LoggedWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

class StartWarningsTest {

    private final List<Runnable> timers = new ArrayList<>();

    @Test
    void aServerWhoseRunnerHasNotReturnedInTimeIsWarnedOnce() {
        assertThat(notReady(true, "--local.server.port=80", this::letTimePass).lines())
                .singleElement()
                .asString()
                .contains("not ready", "CommandLineRunner", "thread of its own");
    }

    @Test
    void anApplicationThatBecomesReadyIsNotWarned() {
        assertThat(notReady(
                        true,
                        "--gossip.registration.port=80",
                        () -> assertThat(timers).hasSize(1)))
                .isEmpty();
    }

    @Test
    void anApplicationWithNothingToOfferIsNotWarned() {
        assertThat(notReady(true, "--spring.application.name=job", this::letTimePass))
                .isEmpty();
        assertThat(notReady(false, "--local.server.port=80", this::letTimePass)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "registration.metadata.weight=0.5, true",
        "tags.weight=-1, true",
        "registration.metadata.weight=3.0, false"
    })
    void theStartWarnsOfAWeightThatCallersCannotUse(String weight, boolean warns) {
        String warnings = LoggedWarnings.of(
                GossipAutoServiceRegistration.class,
                () -> new ApplicationContextRunner()
                        .withConfiguration(AutoConfigurations.of(
                                GossipAutoConfiguration.class,
                                AutoServiceRegistrationAutoConfiguration.class,
                                GossipServiceRegistryAutoConfiguration.class))
                        .withPropertyValues(
                                "gossip.bind-port=0",
                                "gossip.seeds=",
                                "spring.application.name=stock",
                                "gossip.registration.port=80",
                                "gossip." + weight)
                        .run(context -> assertThat(context).hasSingleBean(NotReadyWarning.class)));

        assertThat(warnings.contains("Scale the weights")).isEqualTo(warns);
    }

    private String notReady(boolean offers, String argument, Runnable runner) {
        SpringApplication application = new SpringApplication(Object.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        StringBuilder warnings = new StringBuilder();
        application.addInitializers(context -> {
            context.addApplicationListener(new NotReadyWarning(context, offers, Duration.ZERO, timers::add));
            context.getBeanFactory().registerSingleton("runner", (CommandLineRunner)
                    any -> warnings.append(LoggedWarnings.of(NotReadyWarning.class, runner)));
        });
        ConfigurableApplicationContext context = application.run(argument);
        warnings.append(LoggedWarnings.of(NotReadyWarning.class, this::letTimePass));
        context.close();
        return warnings.toString();
    }

    private void letTimePass() {
        timers.forEach(Runnable::run);
        timers.clear();
    }
}
