package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HostNameTest {

    private static final Path NO_FILE = Path.of("no-such-file");
    private static final String NO_PROGRAM = "no-such-program";

    @Test
    void takesTheFirstSourceThatHasAName(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("hostname"), "c\n");

        assertThat(HostName.find(Map.of("HOSTNAME", "a", "COMPUTERNAME", "B"), file, NO_PROGRAM))
                .isEqualTo("a");
        assertThat(HostName.find(Map.of("HOSTNAME", " ", "COMPUTERNAME", "B"), file, NO_PROGRAM))
                .isEqualTo("B");
        assertThat(HostName.find(Map.of(), file, NO_PROGRAM)).isEqualTo("c");
        assertThat(HostName.find(Map.of(), NO_FILE, NO_PROGRAM)).isEqualTo("node");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the name is in a variable, so no program runs")
    void asksAProgramLastAndIgnoresItsErrors() {
        assertThat(HostName.find(Map.of(), NO_FILE, "echo", "Anns-MacBook.local"))
                .isEqualTo("Anns-MacBook.local");
        assertThat(HostName.find(Map.of(), NO_FILE, "cat", NO_FILE.toString())).isEqualTo("node");
    }
}
