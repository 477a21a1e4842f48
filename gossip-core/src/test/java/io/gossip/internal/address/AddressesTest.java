package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressesTest {

    @Test
    void aSeedWithoutPortHasThePortThatWasAskedFor() {
        assertThat(Addresses.withPort(List.of("host", "host:1", "name/[::1]"), 7000))
                .containsExactly("host:7000", "host:1", "name/[::1]:7000");
        assertThat(Addresses.withPort(List.of("host"), 0)).containsExactly("host:7946");
    }

    @Test
    void defaultNameContainsHostAddressAndPort() {
        Address elsewhere = Address.of(Bytes.of(new byte[] {10, 0, 0, 7}), 7946);
        Address here = Address.of(Bytes.of(new byte[] {127, 0, 0, 1}), 7946);
        Address v6 = Address.of(Bytes.of(new byte[16]), 7946);
        assertThat(NodeName.of("web 1.example", elsewhere)).isEqualTo("web-1.example-10.0.0.7-7946");
        assertThat(NodeName.of("web3", here)).isEqualTo("web3-7946");
        assertThat(NodeName.of("web3", v6)).isEqualTo("web3-0-0-0-0-0-0-0-0-7946");
        assertThat(NodeName.of("x".repeat(300), here)).hasSize(105);
        assertThat(NodeName.of(here)).matches("[A-Za-z0-9.-]+-7946");
    }
}
