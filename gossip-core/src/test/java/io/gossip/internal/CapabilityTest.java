package io.gossip.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.wire.Versions;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CapabilityTest {

    private static final Versions OF_GO = new Versions(1, 5, 2, 2, 5, 4);

    @ParameterizedTest
    @EnumSource
    void eachCapabilityHasABitOfItsOwn(Capability capability) {
        Versions announced = OF_GO.with(capability);

        assertThat(Arrays.stream(Capability.values()).filter(announced::has)).containsExactly(capability);
        assertThat(announced.protocolMax() | announced.delegateMax()).isLessThan(256);
    }
}
