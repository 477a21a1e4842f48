package io.gossip.agent;

import static io.gossip.serf.MemberStatus.ALIVE;
import static io.gossip.serf.MemberStatus.FAILED;
import static io.gossip.serf.MemberStatus.LEFT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ClusterFileTest {

    private static final Map<String, String> SERVICE = Map.of("service", "shop", "port", "80");
    private static final Member SELF = Members.of("agent", ALIVE, Map.of());
    private static final Member SHOP = Members.of("shop-1", ALIVE, SERVICE);

    private List<Member> members = List.of(SELF);
    private Path file;
    private ClusterFile writer;

    @BeforeEach
    void create(@TempDir Path folder) {
        file = folder.resolve("cluster.json");
        restart();
    }

    private void restart() {
        writer = new ClusterFile(file, () -> members, new ServiceCatalog(() -> members)::current);
    }

    @Test
    void hasTheLivingMembersAndTheirServices() {
        see(SELF, SHOP, Members.of("shop-2", FAILED, SERVICE), Members.of("shop-3", LEFT, SERVICE));

        assertThat(file).content().isEqualToIgnoringWhitespace("""
                {"members": [
                  {"name": "agent", "address": "10.0.0.1:7946", "suspected": false, "tags": {}},
                  {"name": "shop-1", "address": "10.0.0.1:7946", "suspected": false, "tags": {"port": "80", "service": "shop"}}],
                 "services": {"shop": [
                  {"id": "shop-1", "host": "10.0.0.1", "port": 80, "secure": false, "suspected": false, "metadata": {}}]}}
                """);
    }

    @Test
    void aReaderThatHasOpenedTheFileGetsAllOfTheOldContent() throws IOException {
        see(SELF, SHOP);
        byte[] old = Files.readAllBytes(file);

        try (InputStream reader = Files.newInputStream(file)) {
            see(SELF, Members.of("shop-1", LEFT, SERVICE));
            assertThat(reader.readAllBytes()).isEqualTo(old);
        }
        if (OS.WINDOWS.isCurrentOs()) { // it replaces no open file, so the next round must do that
            writer.run();
        }
        assertThat(file).content().doesNotContain("shop");
        assertThat(file.getParent().toFile().list()).containsExactly("cluster.json");
    }

    @Test
    void staysWhileANodeThatWasStoppedOrReplacedIsAlone() {
        see(SELF, SHOP);

        see(SELF);
        assertThat(file).content().contains("shop-1");

        see(SELF, Members.of("shop-2", ALIVE, SERVICE));
        assertThat(file).content().contains("shop-2").doesNotContain("shop-1");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no POSIX permissions")
    void hasThePermissionsOfAnyNewFile() throws IOException {
        see(SELF);

        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(Files.getPosixFilePermissions(Files.createFile(file.resolveSibling("other"))));
    }

    @Test
    void isLeftAloneIfNothingInItChanges() throws IOException {
        see(SELF, SHOP);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));

        see(SELF, SHOP, Members.of("gone", LEFT, Map.of()));

        assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
    }

    @Test
    void theFileOfAnEarlierRunStaysUntilTheAgentHasJoined() throws IOException {
        Files.writeString(file, "earlier");
        restart();

        see(SELF);
        assertThat(file).hasContent("earlier");

        see(SELF, SHOP);
        assertThat(file).content().contains("shop-1");
    }

    @Test
    void anAgentThatWasAloneUpdatesItsFileAtOnceAfterARestart() {
        see(SHOP);
        restart();

        see(SELF);

        assertThat(file).content().contains("agent").doesNotContain("shop");
    }

    @Test
    void otherMembersStayInTheFileUntilTheAgentStopsWaitingForThem() {
        see(SELF, SHOP);
        restart();

        see(SELF);
        assertThat(file).content().contains("shop-1");

        writer.stopWaiting();
        writer.run();
        assertThat(file).content().doesNotContain("shop");
    }

    @Test
    void hasTheTextThatJacksonsMapperWrites() {
        see(SELF, Members.of("sh\"op\n", ALIVE, Map.of("service", "shop", "port", "80", "a\\b", "ü\u0001/😀")));

        ClusterFile.Content content = new ClusterFile.Content(
                Listing.members(members), Listing.services(new ServiceCatalog(() -> members).current()));
        for (Object value : List.of(content, content.members(), content.services(), List.of(), Map.of())) {
            assertThat(Listing.json(value))
                    .isEqualTo(
                            JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n");
        }
        assertThat(file).content(UTF_8).isEqualTo(Listing.json(content));
    }

    @Test
    void aWriteThatFailedIsRepeated() throws IOException {
        Files.delete(file.getParent());
        see(SELF, SHOP);

        Files.createDirectory(file.getParent());
        writer.run();

        assertThat(file).content().contains("shop-1");
    }

    private void see(Member... now) {
        members = List.of(now);
        writer.run();
    }
}
