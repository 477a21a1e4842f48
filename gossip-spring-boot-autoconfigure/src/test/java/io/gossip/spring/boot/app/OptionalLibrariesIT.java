package io.gossip.spring.boot.app;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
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

/**
 * Starts an application with all auto-configurations, once without each optional library. Each start is a process whose class path lacks
 * the jar: Boot's {@code FilteredClassLoader} only deceives conditions, so it shows no linkage errors.
 */
@Tag("slow")
class OptionalLibrariesIT {

    private static final Pattern OPTIONAL =
            Pattern.compile("<artifactId>([^<]+)</artifactId>\\s*<optional>true</optional>");

    private static final String SERVLET_STACK = "spring-boot-(tomcat|servlet|webmvc)";

    /**
     * Libraries, and those that cannot be there without them. The POM's other optional libraries are left out alone. Some keys are not in
     * the POM: they are what remains of an optional library if only its upper half is missing.
     */
    private static final Map<String, String> DEPENDENTS = Map.ofEntries(
            entry("grpc-api", "grpc-.*|spring-grpc-core"),
            entry("jackson-core", "jackson-databind|spring-boot-jackson|spring-cloud-bus"),
            entry("jackson-databind", "spring-boot-jackson|spring-cloud-bus"),
            entry("jakarta.servlet-api", SERVLET_STACK + "|tomcat-embed-.*|spring-webmvc"),
            entry("micrometer-core", "spring-boot-micrometer-metrics|micrometer-jakarta9"),
            entry("reactor-core", "spring-webflux|spring-cloud-(loadbalancer|bus)|spring-integration-core"),
            entry("spring-boot-actuator", "spring-boot-actuator-autoconfigure"),
            entry("spring-boot-web-server", SERVLET_STACK),
            entry("spring-cloud-commons", "spring-cloud-.*"),
            entry("spring-cloud-context", "spring-cloud-(loadbalancer|bus)"),
            entry("spring-test", "spring-boot-test.*"),
            entry(
                    "spring-web",
                    SERVLET_STACK + "|spring-boot-(web-server|http-.*)|spring-web(mvc|flux)|spring-cloud-loadbalancer"),
            entry("spring-webmvc", "spring-boot-webmvc"));

    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator));

    /** Without those that the POM keeps out of all tests, so that they are missing from every start. */
    static Stream<String> libraries() throws IOException {
        Stream<String> declared = OPTIONAL.matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .filter(library -> !without(library).equals(CLASS_PATH));
        return Stream.concat(declared, DEPENDENTS.keySet().stream()).distinct().sorted();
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
                        String.join(
                                File.pathSeparator, without(library + "|" + DEPENDENTS.getOrDefault(library, library))),
                        Application.class.getName(),
                        "--spring.application.name=shop",
                        "--server.port=0",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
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

    private static List<String> without(String libraries) {
        Pattern jars = Pattern.compile("(" + libraries + ")-\\d.*\\.jar");
        return CLASS_PATH.stream()
                .filter(path -> !jars.matcher(new File(path).getName()).matches())
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        static final String DONE = "Started and stopped";

        public static void main(String[] args) {
            try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, args)) {
                context.getBean(GossipNode.class);
                if (context.containsBean("loadBalancerClientFactory")) {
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
