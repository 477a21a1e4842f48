package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Registrations.instance;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.agent.eureka.Instance.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class FetchedRegistryTest {

    private final VirtualClock clock = new VirtualClock();
    private final FetchedRegistry listing = new FetchedRegistry(clock::nanoTime, clock);

    private void list(Instance... instances) {
        listing.update(Stream.of(instances).collect(toMap(Instance::key, instance -> instance)));
    }

    private static JsonNode read(CachedResponse answer) {
        return InstanceReader.parse(answer.bytes(Format.JSON, false)).path("applications");
    }

    private List<String> delta() {
        return read(listing.delta()).findParents("actionType").stream()
                .map(instance -> instance.path("actionType").asString() + " "
                        + instance.path("instanceId").asString())
                .toList();
    }

    @Test
    void anEmptyRegistryHasAnEmptyArray() {
        assertThat(read(listing.all()).path("application").isArray()).isTrue();
    }

    @Test
    void theDeltaHasTheChangesOfThreeMinutesAndTheCountsOfTheWholeRegistry() {
        list(instance("stays"), instance("goes"), instance("changes"));
        assertThat(delta()).containsExactly("ADDED changes", "ADDED goes", "ADDED stays");
        long version = read(listing.delta()).path("versions__delta").asLong();

        clock.advance(Duration.ofMinutes(2));
        list(instance("stays"), instance("comes"), instance("changes").withStatus(Status.DOWN, Status.UNKNOWN));
        clock.advance(Duration.ofMinutes(2));
        assertThat(delta()).containsExactly("MODIFIED changes", "ADDED comes", "DELETED goes");
        assertThat(read(listing.delta()).path("versions__delta").asLong()).isGreaterThan(version);

        clock.advance(Duration.ofMinutes(2));
        assertThat(delta()).isEmpty();
        assertThat(read(listing.delta()).path("apps__hashcode").asString()).isEqualTo("DOWN_1_UP_2_");
    }

    @Test
    void anAnswerIsWrittenOnceUntilAnInstanceChanges() {
        list(instance("one"));
        byte[] answer = listing.all().bytes(Format.JSON, true);

        list(instance("one"));
        assertThat(listing.all().bytes(Format.JSON, true)).isSameAs(answer);

        list(instance("two"));
        assertThat(read(listing.all()).findValuesAsString("instanceId")).containsExactly("two");
    }
}
