package io.gossip.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.BindFailedException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** On a model of Windows, which hands out TCP ports in order. */
class FreePortSearchTest {

    private final BitSet reservedTcp = new BitSet();
    private final BitSet reservedUdp = new BitSet();
    private final List<Integer> requested = new ArrayList<>();
    private int next = 50_000;

    @Test
    void staysWithTheSystemsChoicesIfAFewPortsAreTaken() {
        reservedUdp.set(next, next + 9);

        assertThat(search()).isEqualTo(50_009);
        assertThat(requested).containsOnly(0);
    }

    @Test
    void findsAPortWhereverBlocksAreReserved() {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            for (BitSet reserved : List.of(reservedTcp, reservedUdp)) {
                reserved.clear();
                random.ints(6, 49_152, 64_000).forEach(from -> reserved.set(from, from + 100 * random.nextInt(1, 11)));
            }
            next = random.nextInt(1024, 65_500);
            reservedUdp.set(next, next + 100);

            assertThat(search()).as("seed %d", seed).isBetween(49_152, 65_535);
        }
    }

    @Test
    void givesUpIfAllPortsAreTaken() {
        reservedUdp.set(0, 65_536);

        assertThatThrownBy(this::search).hasMessageStartingWith("cannot listen on UDP");
        assertThat(requested).filteredOn(port -> port != 0).hasSize(32).doesNotHaveDuplicates();
    }

    @Test
    void givesUpAtOnceIfTheSystemCannotChoose() {
        reservedTcp.set(0);

        assertThatThrownBy(this::search).hasMessageStartingWith("cannot listen on TCP");
        assertThat(requested).containsExactly(0);
    }

    private int search() {
        return FreePortSearch.bind(wanted -> {
            requested.add(wanted);
            requireFree(reservedTcp, wanted, "TCP");
            int port = wanted == 0 ? reservedTcp.nextClearBit(next) : wanted;
            next = port + 1;
            requireFree(reservedUdp, port, "UDP");
            return port;
        });
    }

    private static void requireFree(BitSet reserved, int port, String protocol) {
        if (reserved.get(port)) {
            throw new BindFailedException(new InetSocketAddress(port), protocol, new BindException("reserved"));
        }
    }
}
