package io.gossip.spring.boot.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** How the properties choose what an application reports. Its configured port needs no server. */
class ReporterSchedulerTest {

    private static final String GROUP = "--management.endpoint.health.group.";

    private @Nullable ConfigurableApplicationContext context;

    @AfterEach
    void close() {
        if (context != null) {
            context.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                GROUP + "readiness.include=readinessState,db",
                GROUP + "readiness.include=queue --spring.main.lazy-initialization=true",
                GROUP + "readiness.include=db --management.endpoint.health.access=none",
                GROUP + "traffic.include=caches/near --gossip.registration.health=traffic",
                "--gossip.registration.health=all"
            })
    void anUnhealthyInstanceSaysSoAndStaysListed(String arguments) {
        ConfigurableApplicationContext application = start(arguments.split(" ", -1));

        await().until(() -> reports(application).equals(List.of(new SelfReport(true, false, 100, 1, false))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unrestricted", "none"})
    void onlyTheMembersOfAGroupCountAndNeverOurOwnIndicator(String access) {
        ConfigurableApplicationContext application = start(
                "--management.endpoint.health.access=" + access,
                GROUP + "fine.include=gossip,readinessState,caches/far,unknown",
                GROUP + "nested.include=caches",
                GROUP + "rest.include=*",
                GROUP + "rest.exclude=db,caches",
                GROUP + "strict.include=db,caches/far",
                GROUP + "strict.status.order=out-of-service,Down,up",
                GROUP + "tolerant.include=db,caches/far",
                GROUP + "tolerant.status.order=up,down");

        assertThat(application.getBeansOfType(HealthEndpointGroups.class)).hasSize(access.equals("none") ? 0 : 1);
        assertThat(problem(application, "fine")).isEmpty();
        assertThat(problem(application, "tolerant")).isEmpty();
        assertThat(problem(application, "nested")).contains("the health of caches/near is DOWN");
        assertThat(problem(application, "rest")).contains("the health of queue is DOWN");
        assertThat(problem(application, "strict")).contains("the health of db is DOWN");
        assertThat(problem(application, "all")).contains("the health of caches/near, db, queue is DOWN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--gossip.registration.health=readiness",
                GROUP + "readiness.include=db --gossip.registration.health=none"
            })
    void noIndicatorIsEvenCreatedUnlessAGroupAsksForIt(String arguments) {
        ConfigurableApplicationContext application = start((arguments
                        + " --spring.main.lazy-initialization=true"
                        + " --management.endpoint.health.validate-group-membership=false")
                .split(" ", -1));

        await().until(() -> reports(application).equals(List.of(SelfReport.NONE)));
        assertThat(application.getBean(Application.class).hasDatabase).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"unrestricted", "none"})
    void anUnknownGroupFailsTheStart(String access) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(
                        () -> start("--gossip.registration.health=db", "--management.endpoint.health.access=" + access))
                .withMessage("gossip.registration.health is 'db', but must be readiness, all, none, or a group in"
                        + " management.endpoint.health.group");
    }

    @Test
    void aCanaryIsNeverOfferedWithoutItsReport() {
        ConfigurableApplicationContext application = start(
                "--gossip.registration.hinted-only=true",
                "--gossip.registration.metadata.hint=canary",
                "--gossip.registration.warm-up=1h");

        assertThat(await().until(() -> reports(application), found -> !found.isEmpty()))
                .containsExactly(new SelfReport(false, false, 10, 1, true));
    }

    @Test
    void theWarmUpEnds() {
        ConfigurableApplicationContext application = start("--gossip.registration.warm-up=100ms");

        await().until(() -> reports(application).equals(List.of(SelfReport.NONE)));
    }

    @Test
    void errorsAreNotRecordedIfThatIsSwitchedOff() {
        assertThat(start("--gossip.registration.report-errors=false").getBeansOfType(ServedCalls.class))
                .isEmpty();
    }

    private static Optional<String> problem(ConfigurableApplicationContext application, String group) {
        return Optional.ofNullable(HealthGroup.check(application, group))
                .orElseThrow()
                .get();
    }

    private static List<SelfReport> reports(ConfigurableApplicationContext application) {
        return application.getBean(ServiceCatalog.class).instances("billing").stream()
                .map(instance -> SelfReport.of(instance.metadata()))
                .toList();
    }

    private ConfigurableApplicationContext start(String... arguments) {
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(
                        "spring.application.name=billing",
                        "gossip.bind-port=0",
                        "gossip.seeds=",
                        "gossip.registration.port=8080")
                .run(arguments);
        return context;
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        GossipAutoConfiguration.class,
        AutoServiceRegistrationAutoConfiguration.class,
        GossipServiceRegistryAutoConfiguration.class,
        ApplicationAvailabilityAutoConfiguration.class,
        AvailabilityProbesAutoConfiguration.class,
        HealthContributorRegistryAutoConfiguration.class,
        HealthEndpointAutoConfiguration.class
    })
    static class Application {

        private static final HealthIndicator UP = () -> Health.up().build();
        private static final HealthIndicator DOWN = () -> Health.down().build();

        final AtomicBoolean hasDatabase = new AtomicBoolean();

        @Bean
        HealthIndicator db() {
            hasDatabase.set(true);
            return DOWN;
        }

        @Bean
        HealthIndicator gossipHealthIndicator() {
            return DOWN;
        }

        @Bean
        HealthIndicator unknown() {
            return () -> Health.unknown().build();
        }

        @Bean
        ReactiveHealthIndicator queue() {
            return () -> Mono.just(Health.down().build());
        }

        @Bean
        CompositeHealthContributor caches() {
            return CompositeHealthContributor.fromMap(Map.of("near", DOWN, "far", UP));
        }
    }
}
