package io.gossip.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.memberlist.SeedAddress;
import io.gossip.runtime.ConfigurationException;
import io.gossip.testing.RecordedLog;
import io.gossip.testing.ThisMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file of the serf protocol reference, section 10. */
class SnapshotFileTest {

    /** Every kind of line, and the state after it. */
    private static final String[][] LINES = {
        {"", "[] 0 0 0"},
        {"alive: n1 10.0.0.1:7946", "[n1/10.0.0.1:7946] 0 0 0"},
        {"clock: 3", "[n1/10.0.0.1:7946] 3 0 0"},
        {"alive: f\u00fcr 2 [fe80::1]:80", "[n1/10.0.0.1:7946, f\u00fcr 2/[fe80::1]:80] 3 0 0"},
        {"event-clock: 12", "[n1/10.0.0.1:7946, f\u00fcr 2/[fe80::1]:80] 3 12 0"},
        {"# comment", "[n1/10.0.0.1:7946, f\u00fcr 2/[fe80::1]:80] 3 12 0"},
        {"not-alive: n1", "[f\u00fcr 2/[fe80::1]:80] 3 12 0"},
        {"query-clock: 9", "[f\u00fcr 2/[fe80::1]:80] 3 12 9"},
        {"coordinate: {}", "[f\u00fcr 2/[fe80::1]:80] 3 12 9"},
        {"alive: f\u00fcr 2 10.0.0.2:81", "[f\u00fcr 2/10.0.0.2:81] 3 12 9"},
        {"leave", "[f\u00fcr 2/10.0.0.2:81] 3 12 9"},
        {"clock: 18446744073709551614", "[f\u00fcr 2/10.0.0.2:81] -2 12 9"},
    };

    private static final SeedAddress N1 = new SeedAddress("n1", "10.0.0.1", 7946);
    private static final SeedAddress N2 = new SeedAddress("n2", "10.0.0.2", 7946);

    @TempDir
    private Path folder;

    private Path path;
    private long now;

    @BeforeEach
    void choosePath() {
        path = folder.resolve("gossip.snapshot");
    }

    @Test
    void reportsHowLongItTakesToAppendAndToCompact() {
        List<Long> appended = new ArrayList<>();
        List<Long> compacted = new ArrayList<>();
        try (SnapshotFile file = SnapshotFile.open(path, () -> now++)) {
            file.measure(appended::add, compacted::add);
            for (int time = 1; time <= 10_000; time++) {
                file.eventTime(time);
            }
        }
        assertThat(appended).hasSize(10_000).allMatch(nanos -> nanos > 0);
        assertThat(compacted).hasSize(1).allMatch(nanos -> nanos > 0);
    }

    @Test
    void anythingThatACrashLeavesIsReadUpToTheLastCompleteLine() throws IOException {
        byte[] whole = whole();
        int complete = 0;
        for (int length = 0; length <= whole.length; length++) {
            complete += length > 0 && whole[length - 1] == '\n' ? 1 : 0;
            Files.write(path, Arrays.copyOf(whole, length));
            try (SnapshotFile file = open()) {
                assertThat(state(file)).as("%s bytes", length).isEqualTo(LINES[complete][1]);
                file.queryTime(10);
            }
            assertThat(saved()).as("%s bytes", length).endsWith(" 10");
        }
    }

    @Test
    void aCrashWhileTheFileIsReplacedLosesNothing() throws IOException {
        byte[] old = whole();
        String state = LINES[LINES.length - 1][1];
        Files.write(path, old);
        assertThat(saved()).isEqualTo(state);
        byte[] replacement = Files.readAllBytes(path);
        for (int length = 0; length <= replacement.length; length++) {
            Files.write(path, old);
            Files.write(folder.resolve("gossip.snapshot.compact"), Arrays.copyOf(replacement, length));
            assertThat(saved()).as("%s bytes", length).isEqualTo(state);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n\r\n  \r\n", "\r"})
    void differentSpellingsReadTheSame(String lineEnd) throws IOException {
        String text = new String(whole(), UTF_8);
        Files.writeString(path, "\uFEFF\n" + text.replace("\n", lineEnd));
        try (RecordedLog log = new RecordedLog()) {
            assertThat(saved()).isEqualTo(LINES[LINES.length - 1][1]);
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void malformedLinesAreSkippedAndCounted() throws IOException {
        List<String> malformed = List.of(
                "alive:",
                "alive: ",
                "alive: n3",
                "alive:  10.0.0.3:1",
                "alive: n3 10.0.0.3:x",
                "clock: -1",
                "clock: ",
                "clock 7",
                "leaves",
                "\0\0");
        Files.writeString(path, "clock: 5\n" + String.join("\n", malformed) + "\nalive: n1 10.0.0.1:7946\n");
        try (RecordedLog log = new RecordedLog()) {
            assertThat(saved()).isEqualTo("[n1/10.0.0.1:7946] 5 0 0");
            assertThat(log.messages())
                    .containsExactly("Skipped 10 malformed lines of the snapshot file " + path.toRealPath());
        }
    }

    @Test
    void recordsOnlyWhatChanges() throws IOException {
        try (SnapshotFile file = open()) {
            file.members(List.of(N1, N2));
            file.members(List.of(N1, N2));
            file.memberTime(4);
            file.memberTime(3);
            file.eventTime(-2);
            file.eventTime(7);
            file.members(List.of(N2));
            file.members(List.of());
            file.left();
            file.left();
            assertThat(Files.readAllLines(path))
                    .containsExactly(
                            "clock: 0",
                            "event-clock: 0",
                            "query-clock: 0",
                            "alive: n1 10.0.0.1:7946",
                            "alive: n2 10.0.0.2:7946",
                            "clock: 4",
                            "event-clock: 18446744073709551614",
                            "not-alive: n1",
                            "leave");
        }
        assertThat(saved()).isEqualTo("[n2/10.0.0.2:7946] 4 -2 0");
    }

    @Test
    void namesWithLineBreaksAreNotWritten() {
        SeedAddress forged = new SeedAddress("n3\nclock: 99", "10.0.0.3", 7946);
        SeedAddress returned = new SeedAddress("n4\r", "10.0.0.4", 7946);
        try (SnapshotFile file = open()) {
            file.members(List.of(forged, N1, returned));
        }
        assertThat(saved()).isEqualTo("[n1/10.0.0.1:7946] 0 0 0");
    }

    @Test
    void aLongFileIsReplacedByAShortOne() throws IOException {
        try (SnapshotFile file = open()) {
            file.members(List.of(N1));
            for (int time = 1; time <= 8000; time++) { // 150 KB
                file.eventTime(time);
            }
            assertThat(Files.size(path)).isLessThan(128 * 1024);
        }
        assertThat(saved()).isEqualTo("[n1/10.0.0.1:7946] 0 8000 0");
    }

    @Test
    void aShorterFileStillTellsThatTheNodeHasLeft() throws IOException {
        try (SnapshotFile file = open()) {
            file.left();
            for (int time = 1; time <= 8000; time++) {
                file.eventTime(time);
            }
            assertThat(Files.size(path)).isLessThan(128 * 1024);
            assertThat(Files.readAllLines(path)).contains("leave");
        }
    }

    @Test
    void afterAFailureItGoesOnAndWritesEverythingLater() throws IOException {
        Path obstacle = Files.createDirectory(folder.resolve("gossip.snapshot.compact"));
        try (RecordedLog log = new RecordedLog();
                SnapshotFile file = open()) {
            file.members(List.of(N1));
            now += 29_000_000_000L;
            file.eventTime(1);
            assertThat(log.messages()).singleElement().asString().startsWith("Cannot write the snapshot file " + path);
            now += 1_000_000_000L;
            file.eventTime(2);
            assertThat(log.messages()).hasSize(2);
            Files.delete(obstacle);
            now += 30_000_000_000L;
            file.eventTime(3);
            assertThat(log.messages()).hasSize(3).last().asString().endsWith("can be written again");
        }
        assertThat(saved()).isEqualTo("[n1/10.0.0.1:7946] 0 3 0");
    }

    @Test
    void anInterruptDoesNotCloseTheFile() {
        try (SnapshotFile file = open()) {
            Thread.currentThread().interrupt();
            file.eventTime(1);
            assertThat(Thread.interrupted()).isTrue();
            file.eventTime(2);
        }
        assertThat(saved()).isEqualTo("[] 0 2 0");
    }

    @Test
    void ignoresWhatIsRecordedAfterItWasClosed() {
        SnapshotFile file = open();
        file.close();
        file.eventTime(1);
        file.close();
        assertThat(saved()).isEqualTo("[] 0 0 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server:\n  port: 80\n", "[\"a2V5\"]", "# comment\nkey=value\n"})
    void refusesAFileWithOtherContentAndDoesNotTouchIt(String content) throws IOException {
        Files.writeString(path, content);
        assertRefused(path, "'" + path + "', which has other content");
        assertThat(path).hasContent(content);
    }

    @Test
    void refusesAFileInUseHoweverItIsNamed() throws IOException {
        Path detour = folder.resolve("..").resolve(folder.getFileName()).resolve(path.getFileName());
        try (SnapshotFile file = open()) {
            file.eventTime(1);
            for (Path same : List.of(path, detour)) {
                assertRefused(same, "'" + same + "', which another node uses");
            }
        }
        assertThat(saved()).isEqualTo("[] 0 1 0");
    }

    @Test
    void refusesALinkToAFileInUse() throws IOException {
        Path link = ThisMachine.symbolicLink(folder.resolve("link"), path);
        try (SnapshotFile file = open()) {
            file.eventTime(1);
            assertRefused(link, "'" + link + "', which another node uses");
        }
        assertThat(saved()).isEqualTo("[] 0 1 0");
    }

    @Test
    void refusesAFolderAndAFileInAMissingFolder() {
        assertRefused(folder, "'" + folder + "', which is not a file");
        Path missing = folder.resolve("missing");
        assertRefused(
                missing.resolve("file"),
                "'" + missing.resolve("file") + "', whose folder " + missing + " does not exist");
    }

    private void assertRefused(Path refused, String value) {
        assertThatThrownBy(() -> SnapshotFile.open(refused, () -> now))
                .isInstanceOfSatisfying(ConfigurationException.class, e -> {
                    assertThat(e.property()).isEqualTo("snapshotFile");
                    assertThat(e.value()).isEqualTo(value);
                });
    }

    private SnapshotFile open() {
        return SnapshotFile.open(path, () -> now);
    }

    /** What the next run of the node reads. */
    private String saved() {
        try (SnapshotFile file = open()) {
            return state(file);
        }
    }

    private static String state(SnapshotFile file) {
        Snapshot state = file.snapshot();
        return state.members() + " " + state.memberTime() + " " + state.eventTime() + " " + state.queryTime();
    }

    private static byte[] whole() {
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < LINES.length; i++) {
            text.append(LINES[i][0]).append('\n');
        }
        return text.toString().getBytes(UTF_8);
    }
}
