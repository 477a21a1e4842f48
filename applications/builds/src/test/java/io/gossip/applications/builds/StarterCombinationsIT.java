package io.gossip.applications.builds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Starts an application on the class paths that Maven resolves for combinations of real starters.
 *
 * <p>Every combination must start, so that no pair stays untested. If Spring itself refuses one, add the setting that
 * a user would need to {@link #properties}. {@code -Donly=REGEX} selects combinations by their names.
 */
class StarterCombinationsIT {

    @Test
    void anyTwoStartersOccurWithAndWithoutEachOther() {
        for (Starter one : Starter.values()) {
            for (Starter other : Starter.values()) {
                assertThat(Combinations.pairwise().stream()
                                .map(starters -> List.of(starters.contains(one), starters.contains(other)))
                                .distinct())
                        .as("%s and %s", one, other)
                        .hasSize(one == other ? 2 : 4);
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> anApplicationStartsAndFindsAService() throws Exception {
        Map<Set<Starter>, List<String>> classPaths =
                new LinkedHashMap<>(MavenProjects.withGossip(Combinations.smallest()));
        List<Set<Starter>> larger = new ArrayList<>(Combinations.pairwise());
        larger.addAll(Combinations.withoutCommonLibraries(classPaths));
        classPaths.putAll(MavenProjects.withGossip(larger));

        Inventory inventory = new Inventory();
        return classPaths.keySet().stream()
                .filter(starters -> starters.toString().matches(System.getProperty("only", ".*")))
                .map(starters ->
                        dynamicTest(starters.toString(), () -> check(starters, classPaths.get(starters), inventory)))
                .onClose(inventory::close);
    }

    private static void check(Set<Starter> starters, List<String> jars, Inventory inventory) throws Exception {
        System.out.println("Starting with " + starters);
        List<String> properties = properties(starters, inventory);
        properties.add("spring.cloud.config.discovery.enabled=true");
        try (Command shop = inventory.startShop(jars, properties)) {
            if (!shop.succeeds()) {
                String plain = startsWithoutGossip(starters, inventory) ? "but starts" : "and also";
                fail("%s fails with Gossip, %s without it:%n%s", starters, plain, shop.output());
            }
            var output = assertThat(shop.output()).as("the output with %s", starters);
            output.contains("Found " + inventory.url())
                    .doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
            if (starters.contains(Starter.LOADBALANCER) && jars.stream().anyMatch(jar -> jar.contains("spring-web-"))) {
                output.contains("Chose " + inventory.url());
            }
            if (starters.contains(Starter.CONFIG)) {
                output.contains("Configured by server");
            }
        }
    }

    private static boolean startsWithoutGossip(Set<Starter> starters, Inventory inventory)
            throws IOException, InterruptedException {
        try (Command shop =
                inventory.startShop(MavenProjects.withoutGossip(starters), properties(starters, inventory))) {
            return shop.succeeds();
        }
    }

    private static List<String> properties(Set<Starter> starters, Inventory inventory) {
        List<String> properties = new ArrayList<>(List.of(
                "spring.grpc.server.address=127.0.0.1",
                "spring.grpc.server.port=0",
                "management.endpoints.web.exposure.include=*",
                "management.endpoint.gossip.access=unrestricted",
                "management.info.gossip.enabled=true"));
        if (starters.contains(Starter.CONFIG)) {
            properties.add("spring.config.import=configserver:" + inventory.url());
            properties.add("spring.cloud.config.discovery.service-id=inventory");
        }
        if (starters.contains(Starter.WEBFLUX_GATEWAY)) {
            // This gateway refuses to run in a servlet application, which the other gateway needs.
            properties.add("spring.main.web-application-type=reactive");
            properties.add("spring.cloud.gateway.server.webmvc.enabled=false");
            properties.add("spring.autoconfigure.exclude="
                    + "org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration");
        }
        if (starters.contains(Starter.GRPC_SERVER)) {
            // In a servlet container, gRPC needs HTTP/2.
            properties.add("server.http2.enabled=true");
        }
        return properties;
    }
}
