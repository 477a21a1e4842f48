package io.gossip.compatibility;

import static io.gossip.compatibility.Instance.strings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The part of {@link MixedCluster} in which an old and a new caller route by key and by zone, and fail over. They call {@code inventory},
 * which has one instance in their zone and two in another one.
 */
final class MixedRouting implements AutoCloseable {

    static final String EXPECTED_WARNING = "Calling inventory in place of stock";

    private static final List<String> KEYS =
            IntStream.range(0, 60).mapToObj(i -> "product-" + i).toList();
    private static final List<String> NO_KEYS = Collections.nCopies(120, "");

    private final List<Backend> inventory = List.of(new Backend(), new Backend(), new Backend());
    private final boolean oldCanRoute;

    MixedRouting(List<String> oldProperties) throws IOException {
        oldCanRoute = oldProperties.stream().anyMatch(any -> any.startsWith("gossip.loadbalancer.key-headers="));
    }

    List<String> options() {
        if (!oldCanRoute) {
            return List.of();
        }
        List<String> options = new ArrayList<>(List.of(
                "--gossip.loadbalancer.zone-overload=1.25",
                "--gossip.loadbalancer.key-headers.inventory=X-Product",
                "--gossip.loadbalancer.key-headers.stock=X-Product",
                "--gossip.loadbalancer.fallbacks.stock=inventory",
                // A pause of the machine must not change the shares.
                "--gossip.loadbalancer.avoid-sick-except=inventory,stock"));
        for (int i = 0; i < inventory.size(); i++) {
            String instance = "--spring.cloud.discovery.client.simple.instances.inventory[" + i + "].";
            options.add(instance + "uri=http://127.0.0.1:" + inventory.get(i).port());
            options.add(instance + "instance-id=inventory-" + i);
            options.add(instance + "metadata.zone=" + (i == 0 ? "north" : "south"));
        }
        return options;
    }

    /** Also creates the meters of these features, for the comparison of all meters. */
    void compare(Instance old, Instance upgraded) throws Exception {
        if (!oldCanRoute) {
            return;
        }
        List<String> owners = route(old, "inventory", KEYS);
        assertThat(owners.stream().distinct()).hasSameSizeAs(inventory);
        String inOwnZone = Integer.toString(inventory.get(0).port());
        for (Instance caller : List.of(old, upgraded)) {
            assertThat(route(caller, "inventory", KEYS))
                    .as("the owners of keys for %s", caller.name())
                    .isEqualTo(owners);
            assertThat(route(caller, "stock", KEYS))
                    .as("the owners of keys at the fallback for %s", caller.name())
                    .isEqualTo(owners);
            assertThat(Collections.frequency(route(caller, "inventory", NO_KEYS), inOwnZone))
                    .as("the calls that %s keeps in its zone: 1.25 times the average of 40", caller.name())
                    .isCloseTo(50, within(3));
            assertThat(caller.get("/actuator/metrics"))
                    .contains("gossip.loadbalancer.crosszone", "gossip.loadbalancer.fallback");
        }
    }

    private static List<String> route(Instance caller, String service, List<String> keys) throws Exception {
        return strings(caller.post("/route/" + service, JsonMapper.shared().writeValueAsString(keys)));
    }

    @Override
    public void close() {
        inventory.forEach(Backend::close);
    }
}
