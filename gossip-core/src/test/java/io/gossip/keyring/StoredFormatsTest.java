package io.gossip.keyring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.SeedAddress;
import io.gossip.snapshot.Snapshot;
import io.gossip.snapshot.SnapshotFile;
import io.gossip.wire.Keyring;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as released versions wrote them; docs/design/compatibility.md lists the formats. */
class StoredFormatsTest {

    @Test
    void keyringOfVersion1() throws URISyntaxException {
        Keyring keyring = new KeyringFile(file("keyring-1.json")).read();

        assertThat(keyring.keys())
                .containsExactly(
                        KeyText.parse("MDEyMzQ1Njc4OWFiY2RlZg=="),
                        KeyText.parse("YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWE="));
        assertThat(keyring.primary()).isEqualTo(KeyText.parse("MDEyMzQ1Njc4OWFiY2RlZg=="));
    }

    @Test
    void snapshotOfVersion1(@TempDir Path folder) throws Exception {
        Path copy = Files.copy(file("snapshot-1.txt"), folder.resolve("snapshot")); // it is replaced when it is opened

        try (SnapshotFile file = SnapshotFile.open(copy, () -> 0)) {
            Snapshot snapshot = file.snapshot();
            assertThat(snapshot.members())
                    .containsExactly(
                            new SeedAddress("web 1", "10.0.0.1", 7946),
                            new SeedAddress("web2", "fe80:0:0:0:0:0:0:1", 7947));
            assertThat(snapshot.memberTime()).isEqualTo(12);
            assertThat(snapshot.eventTime()).isEqualTo(4);
            assertThat(snapshot.queryTime()).isEqualTo(9);
        }
    }

    @Test
    void snapshotOfVersion2(@TempDir Path folder) throws Exception {
        Path copy = Files.copy(file("snapshot-2.txt"), folder.resolve("snapshot"));
        SnapshotFile.open(copy, () -> 0).close(); // shortens it

        try (SnapshotFile file = SnapshotFile.open(copy, () -> 0)) {
            assertThat(file.snapshot().members()).extracting(SeedAddress::name).containsExactly("web1", "web4");
            assertThat(file.snapshot().lost())
                    .containsExactly(
                            new SeedAddress("web 3", "10.0.0.3", 7946), new SeedAddress("web2", "10.0.0.2", 7946));
        }
    }

    @Test
    void snapshotOfVersion3(@TempDir Path folder) throws Exception {
        Path copy = Files.copy(file("snapshot-3.txt"), folder.resolve("snapshot"));
        SnapshotFile.open(copy, () -> 0).close(); // shortens it

        try (SnapshotFile file = SnapshotFile.open(copy, () -> 0)) {
            Snapshot snapshot = file.snapshot();
            assertThat(snapshot.lost()).extracting(SeedAddress::name).containsExactly("web 3", "web5", "web2");
            assertThat(snapshot.lost())
                    .map(snapshot::lostSince)
                    .containsExactly(
                            Optional.of(Instant.parse("2026-12-26T19:30:20Z")), Optional.empty(), Optional.empty());
        }
    }

    private static Path file(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(StoredFormatsTest.class.getResource("/formats/" + name))
                .toURI());
    }
}
