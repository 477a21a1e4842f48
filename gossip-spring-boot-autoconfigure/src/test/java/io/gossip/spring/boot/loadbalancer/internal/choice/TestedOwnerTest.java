package io.gossip.spring.boot.loadbalancer.internal.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import io.gossip.spring.boot.loadbalancer.internal.KeyRouting;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestedOwnerTest {

    @Test
    void aPostWhoseOwnerRefusesTheTestGoesToTheSubstitute() {
        Balancer balancer = new Balancer(4);
        balancer.hosts.accepting.addAll(List.of(1, 2, 3));
        var withoutTheFourth =
                KeyRouting.owners(Stream.of(1, 2, 3).map(FakeHosts::instance).toList(), List.of());

        for (int key = 0; key < 40; key++) {
            balancer.headers.set(FakeHosts.KEY_HEADER, "" + key);

            assertThat(balancer.choose("POST"))
                    .isEqualTo(withoutTheFourth.owner("" + key).getPort());
        }
        assertThat(balancer.hosts.tested).contains(4);
    }
}
