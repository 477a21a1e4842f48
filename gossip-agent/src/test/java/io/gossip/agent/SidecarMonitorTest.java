package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SidecarMonitorTest {

    @Test
    void theStatusIsSetWhenTheResultChanges() {
        Iterator<Optional<String>> results = Stream.of("refused", "503", null, null, "503", null)
                .map(Optional::ofNullable)
                .iterator();
        List<String> statuses = new ArrayList<>();
        SidecarMonitor sidecar = new SidecarMonitor("check", results::next, statuses::add);

        while (results.hasNext()) {
            sidecar.run();
        }

        assertThat(statuses).containsExactly("OUT_OF_SERVICE", "UP", "OUT_OF_SERVICE", "UP");
    }
}
