package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.gossip.GossipNode;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import io.gossip.spring.boot.registry.ServiceStatus;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.javapoet.ClassName;

/** Switches whose value at run time differs from that during the processing ahead of time. */
class BuildTimeSwitchesTest {

    private static final Duration A_WHILE = Duration.ofMillis(200);

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    AutoServiceRegistrationAutoConfiguration.class,
                    GossipServiceRegistryAutoConfiguration.class))
            .withPropertyValues(
                    "gossip.bind-port=0",
                    "gossip.seeds=",
                    "gossip.registration.port=8080",
                    "spring.application.name=billing");

    @Test
    void aDisabledApplicationJoinsNoClusterOffersNothingAndNeedsNoKey() {
        runner.withInitializer(AfterTheBuild.set("gossip.enabled=false", "gossip.encryption.key="))
                .run(context -> {
                    GossipNode node = context.getBean(GossipNode.class);
                    assertThat(node.isConnected()).isFalse();
                    await().during(A_WHILE).until(() -> !offersService(node));

                    context.getSourceApplicationContext().stop();
                    context.getSourceApplicationContext().start();
                    assertThat(node.isConnected()).isFalse();
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.registration",
                "spring.cloud.service-registry",
                "spring.cloud.service-registry.auto-registration"
            })
    void theRegistrationCanBeSwitchedOff(String prefix) {
        runner.run(context -> await().until(() -> offersService(context.getBean(GossipNode.class))));
        runner.withInitializer(AfterTheBuild.set(prefix + ".enabled=false")).run(context -> {
            GossipNode node = context.getBean(GossipNode.class);
            assertThat(node.isConnected()).isTrue();
            await().during(A_WHILE).until(() -> !offersService(node));
            assertThat(context.getBeanProvider(ServiceStatus.class).getIfAvailable())
                    .isNull();
        });
    }

    @Test
    void reportsOfErrorsCanBeSwitchedOff() {
        runner.run(context -> {
            failCalls(context.getBean(ServedCalls.class));
            await().until(() -> reportsErrors(context.getBean(GossipNode.class)));
        });
        runner.withInitializer(AfterTheBuild.set("gossip.registration.report-errors=false"))
                .run(context -> {
                    failCalls(context.getBean(ServedCalls.class));
                    await().during(A_WHILE).until(() -> !reportsErrors(context.getBean(GossipNode.class)));
                });
    }

    private static void failCalls(ServedCalls calls) {
        for (int call = 0; call < 50; call++) {
            calls.record(Outcome.FAILED);
        }
    }

    private static boolean offersService(GossipNode node) {
        return !node.catalog().instances("billing").isEmpty();
    }

    private static boolean reportsErrors(GossipNode node) {
        return node.catalog().instances("billing").stream()
                .anyMatch(instance -> instance.metadata().containsKey(SelfReport.FAILING));
    }

    /** A new switch must also be honoured at run time, and named in docs/deployment.md. */
    @Test
    @Tag("slow")
    void knowsEverySwitchThatAConditionReads() {
        Stream<ConditionalOnSetting> conditions = new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages("io.gossip.spring.boot")
                        .stream()
                        .flatMap(type -> Stream.concat(
                                type.tryGetAnnotationOfType(ConditionalOnSetting.class).stream(),
                                type.getMethods().stream()
                                        .flatMap(method ->
                                                method.tryGetAnnotationOfType(ConditionalOnSetting.class).stream())));

        assertThat(conditions.map(ConditionalOnSetting::value)).hasSameElementsAs(BuildTimeSwitches.ALL);
    }

    @Test
    @Tag("slow")
    void aSwitchThatWasOffInTheBuildWarnsIfItIsOnNow(@TempDir Path folder) throws Exception {
        ApplicationContextInitializer<GenericApplicationContext> processed =
                process(folder, "gossip.enabled=false", "gossip.loadbalancer.retry-refused=false");

        assertThat(warnings(processed, "gossip.enabled=false", "gossip.loadbalancer.retry-refused=false"))
                .isEmpty();
        assertThat(warnings(processed, "gossip.loadbalancer.retry-refused=false"))
                .containsOnlyOnce("ahead of time")
                .contains("gossip.enabled is true, but has no effect");
    }

    private static String warnings(
            ApplicationContextInitializer<GenericApplicationContext> processed, String... properties) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            TestPropertyValues.of(properties).applyTo(context);
            return LoggedWarnings.of(BuildTimeSwitches.class, () -> processed.initialize(context));
        }
    }

    /** Generates and compiles the code for an empty application. */
    @SuppressWarnings("unchecked") // the type of all generated initializers
    private static ApplicationContextInitializer<GenericApplicationContext> process(Path folder, String... properties)
            throws Exception {
        AbstractAotProcessor.Settings settings = AbstractAotProcessor.Settings.builder()
                .sourceOutput(folder.resolve("sources"))
                .resourceOutput(folder.resolve("resources"))
                .classOutput(folder.resolve("classes"))
                .groupId("test")
                .artifactId("test")
                .build();
        ClassName initializer = new ContextAotProcessor(BuildTimeSwitchesTest.class, settings) {
            @Override
            protected GenericApplicationContext prepareApplicationContext(Class<?> application) {
                GenericApplicationContext context = new GenericApplicationContext();
                TestPropertyValues.of(properties).applyTo(context);
                return context;
            }
        }.process();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        files(folder, ".java").forEach(file -> arguments.add(file.toString()));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        for (Path file : files(folder, ".class")) {
            MethodHandles.lookup().defineClass(Files.readAllBytes(file));
        }
        return Class.forName(initializer.reflectionName())
                .asSubclass(ApplicationContextInitializer.class)
                .getConstructor()
                .newInstance();
    }

    private static List<Path> files(Path folder, String ending) throws Exception {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
