package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MonitoredInstancesTest {

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final VirtualNetwork network = new VirtualNetwork(time, random);

    @Test
    void aNewInstanceCostsTheSameHoweverManyOtherServicesThereAre() {
        Serf first = start(1);
        ServiceCatalog catalog = new ServiceCatalog(first);
        List<Catalog> growing = new ArrayList<>();
        for (int number = 2; number <= 24; number++) {
            start(number);
            growing.add(catalog.current());
        }
        assertThat(catalog.services()).hasSize(24);
        assertThat(cost(first, growing.subList(20, 23))).isLessThan(cost(first, growing.subList(0, 3)) * 3 / 2);
    }

    /** The memory that following the last of three catalogs allocates. */
    private static long cost(Serf serf, List<Catalog> three) {
        Iterator<Catalog> catalogs = three.iterator();
        MonitoredInstances instances = new MonitoredInstances(catalogs::next, serf::member, List::of, () -> 0);
        instances.update();
        instances.update(); // loads classes
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        instances.update();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private Serf start(int number) {
        VirtualTransport transport = network.bind("10.0.0." + number, 7946);
        MemberlistConfig memberlist =
                MemberlistConfig.lan("n" + number).seeds(List.of("10.0.0.1")).build();
        CompletableFuture<Serf> started = Serf.start(
                SerfConfig.builder(memberlist)
                        .tags(Map.of("service", "service" + number, "port", "8080"))
                        .build(),
                new Environment(
                        transport.eventLoop(), transport, network.resolver(), random, random, time.dispatcher()),
                MemberlistMetrics.NONE,
                List.of());
        time.advance(Duration.ofMillis(50));
        return started.join();
    }
}
