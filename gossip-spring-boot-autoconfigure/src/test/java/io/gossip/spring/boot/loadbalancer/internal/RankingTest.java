package io.gossip.spring.boot.loadbalancer.internal;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.ServiceInstance;

class RankingTest {

    private static final List<ServiceInstance> ALL =
            IntStream.rangeClosed(1, 3).mapToObj(FakeHosts::instance).toList();

    /** Each digit is the port of an instance. */
    @ParameterizedTest(name = "tried {0}, refusing {1}, suspected {2}: {3}")
    @CsvSource(textBlock = """
            '',  '',  '',  123
            '',  1,   '',  23
            '',  12,  '',  3
            '',  123, '',  123
            '',  '',  1,   23
            '',  '',  12,  312
            '',  1,   23,  23
            1,   '',  '',  23
            1,   2,   3,   3
            1,   '',  2,   3
            1,   23,  '',  23
            123, 1,   2,   3
            """)
    void selectsTheBestInstances(String tried, String refusing, String suspected, String best) {
        Set<InstanceAddress> addresses =
                ALL.stream().filter(among(tried)).map(InstanceAddress::of).collect(Collectors.toSet());

        assertThat(new Ranking(among(refusing), among(suspected), any -> false)
                        .after(addresses, any -> false)
                        .best(ALL))
                .containsExactlyElementsOf(
                        best.chars().mapToObj(digit -> instance(digit - '0')).toList());
    }

    private static Predicate<ServiceInstance> among(String ports) {
        return instance -> ports.contains(String.valueOf(instance.getPort()));
    }
}
