package io.gossip.serf;

import static io.gossip.serf.Vectors.ascii;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.keyring.KeyText;
import io.gossip.keyring.KeyringFile;
import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One member changes the keys of all. */
class ClusterKeysTest {

    private static final Bytes OLD = ascii("0123456789abcdef");
    private static final Bytes NEW = ascii("fedcba9876543210");

    @TempDir
    private Path directory;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private KeyringFile file;
    private Serf saved;

    @BeforeEach
    void start() {
        file = new KeyringFile(directory.resolve("keyring.json"));
        saved = start("saved", 1, file);
        Serf unsaved = start("unsaved", 2, null);
        cluster.await(
                Duration.ofSeconds(5),
                () -> saved.members().size() == 2 && unsaved.members().size() == 2);
    }

    private Serf start(String name, int number, @Nullable KeyringFile saveTo) {
        Keyring keyring = Keyring.of(List.of(OLD), OLD);
        MemberlistConfig config = MemberlistConfig.lan(name)
                .framing(FramingConfig.plain().withKeyring(keyring))
                .seeds(List.of("10.0.0.1"))
                .build();
        return cluster.start(
                name,
                number,
                settings -> settings.memberlist(config).keys(new LocalKeys(keyring, saveTo, Runnable::run)));
    }

    private KeyResult result(CompletableFuture<KeyResult> change) {
        cluster.await(Duration.ofSeconds(20), change::isDone);
        return change.join();
    }

    @Test
    void rotationReplacesTheKeyOfAllMembers() {
        KeyResult result = result(saved.clusterKeys().rotate(NEW));
        assertThat(result.failures()).isEmpty();
        assertThat(result.warnings())
                .as("members that forget the change when they restart")
                .containsOnlyKeys("unsaved");
        assertThat(result.toString()).doesNotContain(KeyText.of(NEW));
        assertThat(result(saved.clusterKeys().list()).keys())
                .isEqualTo(Map.of("saved", List.of(NEW), "unsaved", List.of(NEW)));
        assertThat(file.read().keys()).containsExactly(NEW);
    }

    @Test
    void rotationKeepsTheOldKeyWhileAMemberHasFailed() {
        cluster.kill("unsaved");
        cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(saved, "unsaved") == MemberStatus.FAILED);
        assertThat(result(saved.clusterKeys().rotate(NEW)).failures()).containsOnlyKeys("unsaved");
        assertThat(result(saved.clusterKeys().list()).keys()).isEqualTo(Map.of("saved", List.of(OLD, NEW)));
    }

    @Test
    void aMemberWhoseAnswerIsLostIsAskedAgain() {
        cluster.net.blockPacketsOneWay(
                cluster.transport("unsaved").localAddress(),
                cluster.transport("saved").localAddress());
        CompletableFuture<KeyResult> installed = saved.clusterKeys().install(NEW);
        cluster.time.advance(Duration.ofSeconds(4));
        cluster.net.heal();

        assertThat(result(installed).failures()).isEmpty();
        assertThat(installed.join().warnings()).containsOnlyKeys("unsaved");
    }

    @Test
    void aMemberThatStaysSilentIsAFailure() {
        cluster.net.blockPackets(
                cluster.transport("unsaved").localAddress(),
                cluster.transport("saved").localAddress());

        assertThat(result(saved.clusterKeys().install(NEW)).failures()).isEqualTo(Map.of("unsaved", "not reached"));
    }

    @Test
    void aMemberThatLeavesMeanwhileIsNoFailure() {
        cluster.kill("unsaved");
        CompletableFuture<KeyResult> installed = saved.clusterKeys().install(NEW);
        assertThat(saved.forceLeave("unsaved", false)).isNotCompletedExceptionally();

        assertThat(result(installed).failures()).isEmpty();
    }

    @Test
    void aRepeatedRotationRemovesTheKeysThatAnInterruptedOneHasLeft() {
        result(saved.clusterKeys().install(NEW));
        result(saved.clusterKeys().use(NEW));
        assertThat(result(saved.clusterKeys().rotate(NEW)).failures()).isEmpty();
        assertThat(result(saved.clusterKeys().list()).keys())
                .isEqualTo(Map.of("saved", List.of(NEW), "unsaved", List.of(NEW)));
    }

    @Test
    void keysAreNeverSentWithoutEncryption() {
        Serf plain = cluster.start("plain", 3);
        assertThatThrownBy(() -> plain.clusterKeys().install(NEW).join())
                .hasMessageContaining("keys are only sent while all messages are encrypted");
    }
}
