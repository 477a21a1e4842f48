package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.serf.MemberStatus;
import io.gossip.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An encrypted cluster of three Java nodes, whose distances to all other members differ, and three serf agents. */
final class SerfCluster implements AutoCloseable {

    /** In milliseconds, and long beside those that a busy machine adds. */
    private static final List<Integer> DELAYS = List.of(30, 90, 150);

    /** What agents may log: the test of keys causes the first two, and that of relays or a busy machine the others. */
    private static final Pattern EXPECTED = Pattern.compile("the change is lost at the next restart"
            + "|emoving the primary key is not allowed"
            + "|Was able to connect to"
            + "|Refuting a suspect message"
            + "|ailed fallback");

    final SerfRelease release;
    final List<DistantNode> java = new ArrayList<>();
    final List<GoAgent> go = new ArrayList<>();
    private final Path directory;

    /** Starts all members, and waits until they know each other. Each joins all earlier ones, because gossip may miss one. */
    SerfCluster(SerfRelease release, Path parent) {
        this.release = release;
        this.directory = parent.resolve(release.name());
        try {
            Files.createDirectory(directory);
            for (int i = 1; i <= DELAYS.size(); i++) {
                startAgent("go-" + i, "zone-" + i);
            }
            List<String> seeds = go.stream().map(GoAgent::address).toList();
            for (int i = 1; i <= DELAYS.size(); i++) {
                DistantNode node = new DistantNode("java-" + i, "zone-" + i, Duration.ofMillis(DELAYS.get(i - 1)));
                java.add(node);
                node.serf.join(seeds).join();
            }
            await().atMost(Duration.ofSeconds(30)).until(this::allAreAlive);
        } catch (IOException | RuntimeException e) {
            close();
            throw new IllegalStateException("could not start the cluster with " + this, e);
        }
    }

    private void startAgent(String name, String zone) {
        List<String> arguments = new ArrayList<>(List.of(
                "-encrypt=" + Setting.ENCRYPTION.keyInBase64(),
                "-tag=zone=" + zone,
                "-event-handler=user=echo $SERF_USER_EVENT $(cat) >> " + eventsOf(name),
                "-event-handler=query:greet=echo $(cat) from $SERF_SELF_NAME"));
        go.forEach(earlier -> arguments.add("-join=" + earlier.address()));
        go.add(GoAgent.start(release, directory, name, arguments.toArray(String[]::new)));
    }

    /** How a member answers the query {@code greet}; a line, because it is what a command prints for agents. */
    static Bytes greeting(String payload, String member) {
        return bytes(payload + " from " + member + "\n");
    }

    static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The file with the user events that an agent has received, each a line {@code name data}. */
    Path eventsOf(String agent) {
        return directory.resolve(agent + ".events");
    }

    List<String> names() {
        return Stream.concat(java.stream().map(node -> node.name), go.stream().map(GoAgent::name))
                .toList();
    }

    /** All members were alive all the time, and none was sent anything that it could not read. */
    void assertHealthy() {
        assertThat(allAreAlive()).isTrue();
        for (DistantNode node : java) {
            assertThat(node.failed).as("failed for %s", node.name).isEmpty();
            assertThat(node.serf.rejectedInputs())
                    .as("rejected by %s", node.name)
                    .isZero();
        }
        for (GoAgent agent : go) {
            assertThat(agent.log()).noneMatch(line -> line.contains("EventMemberFailed"));
            assertThat(agent.complaints())
                    .as("complaints of %s", agent.name())
                    .allMatch(line -> EXPECTED.matcher(line).find());
        }
    }

    private boolean allAreAlive() {
        int size = 2 * DELAYS.size();
        return java.stream()
                        .map(node -> node.serf.members())
                        .allMatch(members -> members.size() == size
                                && members.stream().allMatch(member -> member.status() == MemberStatus.ALIVE))
                && go.stream()
                        .map(agent -> agent.members().values())
                        .allMatch(members -> members.size() == size
                                && members.stream().allMatch(row -> row.status().equals("alive")));
    }

    @Override
    public void close() {
        java.forEach(DistantNode::close);
        go.forEach(GoAgent::close);
    }

    @Override
    public String toString() {
        return release.title();
    }
}
