package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.context.named.NamedContextFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/**
 * Starts an application with all auto-configurations, once without each optional library. Each start is a process whose class path lacks
 * the jar: Boot's {@code FilteredClassLoader} only deceives conditions, so it shows no linkage errors.
 */
@Tag("slow")
class OptionalLibrariesIT {

    /** Libraries that the starter uses, and that come with its optional dependencies. */
    private static final List<String> INDIRECT = List.of(
            "grpc-api",
            "jackson-databind",
            "micrometer-core",
            "spring-boot-actuator",
            "spring-cloud-context",
            "spring-web");

    private static final List<String> CLASS_PATH = Libraries.testClassPath();
    private static final Libraries LIBRARIES = new Libraries(CLASS_PATH);

    /** Without those that the POM keeps out of all tests, so that they are missing from every start. */
    static Stream<String> libraries() {
        Stream<String> declared = Libraries.optional().stream()
                .filter(library -> !without(library).equals(CLASS_PATH));
        return Stream.concat(declared, INDIRECT.stream()).sorted();
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void anApplicationStartsAndStopsWithout(String library, @TempDir Path directory) throws Exception {
        assertThat(without(library)).hasSizeLessThan(CLASS_PATH.size());
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        String.join(File.pathSeparator, without(library)),
                        Application.class.getName(),
                        "--spring.application.name=shop",
                        "--server.port=0",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        // Without Jackson, the bus starts neither with Gossip nor without it.
                        "--spring.cloud.bus.enabled=" + !library.startsWith("jackson"),
                        "--management.endpoints.web.exposure.include=*",
                        "--management.endpoint.gossip.access=unrestricted",
                        "--management.info.gossip.enabled=true",
                        "--logging.config=classpath:logback-gossip.xml",
                        "--logging.level.root=warn")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(output))
                .contains(Application.DONE)
                .doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
    }

    /** Also leaves out the libraries whose POMs require this one. */
    private static List<String> without(String library) {
        return CLASS_PATH.stream()
                .filter(entry -> !LIBRARIES.broughtBy(Libraries.nameOf(entry)).contains(library))
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        static final String DONE = "Started and stopped";

        public static void main(String[] args) {
            try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, args)) {
                context.getBean(GossipNode.class);
                // Without spring-web, Spring's own configuration for a service cannot be loaded.
                if (context.containsBean("loadBalancerClientFactory")
                        && ClassUtils.isPresent("org.springframework.http.HttpHeaders", null)) {
                    // The configurations for one service are only loaded when it is called.
                    NamedContextFactory<?> services =
                            (NamedContextFactory<?>) context.getBean("loadBalancerClientFactory");
                    services.getInstance("shop", GossipNode.class);
                }
            }
            System.out.println(DONE);
        }

        /** An application may have a registry without Boot's module for metrics. */
        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(SimpleMeterRegistry.class)
        static class Meters {

            @Bean
            SimpleMeterRegistry registry() {
                return new SimpleMeterRegistry();
            }
        }
    }
}
