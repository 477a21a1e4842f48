package io.gossip.agent.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.internal.ProxiedInstance;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkTest {

    private final Set<String> down = new HashSet<>();
    private final List<String> asked = new ArrayList<>();
    private String answer = "{\"services\":{\"billing\":[{\"id\":\"a\",\"host\":\"h\",\"port\":80,\"secure\":false}]}}";
    private long nanos = Long.MAX_VALUE - 1;
    private int failures;
    private int leftOut;

    private final Link link = new Link(
            ExportReaderTest.WEST,
            this::next,
            new ExportReader(ExportReaderTest.WEST, Room.ALL, (service, reason) -> leftOut++),
            () -> failures++,
            () -> nanos);

    @Test
    void staysWithOneExporterUntilThatFailsAndThenAsksTheNextAtOnce() {
        down.add("a");
        link.ask();
        List<ProxiedInstance> first = instances();
        asked.clear();

        link.ask();
        assertThat(instances()).hasSize(1).isSameAs(first);
        down.clear();
        down.add("b");
        link.ask();

        assertThat(asked).containsExactly("b waits", "b waits", "a");
        assertThat(instances()).isEqualTo(first);
    }

    @Test
    void pausesAfterAllExportersHaveFailed() {
        down.addAll(Set.of("a", "b"));
        link.ask();
        link.ask();
        assertThat(failures).isEqualTo(2);
        assertThat(instances()).isNull();

        down.clear();
        nanos += Duration.ofSeconds(1).toNanos();
        link.ask();

        assertThat(instances()).hasSize(1);
    }

    @Test
    void aRequestThatNeverEndsDoesNotKeepTheListFresh() {
        link.ask();

        nanos += Link.STALE_AFTER.toNanos();

        assertThat(link.age()).isEqualTo(Link.STALE_AFTER);
        assertThat(instances()).isNull();
    }

    @Test
    void anInvalidAnswerConfirmsNothing() {
        link.ask();
        answer = "<html>";
        nanos += Duration.ofSeconds(3).toNanos();

        link.ask();

        assertThat(instances()).isNull();
        assertThat(link.age()).hasSeconds(3);
    }

    @Test
    void whatIsLeftOutIsReportedWithEachAnswerUntilTheExportIsRepaired() {
        String valid = answer;
        answer = "{\"services\":{}}";
        link.ask();
        link.ask();
        assertThat(asked.get(1)).endsWith("waits");
        assertThat(leftOut).isEqualTo(2);

        answer = valid;
        link.ask();
        link.ask();

        assertThat(leftOut).isEqualTo(2);
    }

    private List<ProxiedInstance> instances() {
        return link.instancesOf("billing-west");
    }

    private ExportClient.Download next(URI url, String known) throws IOException {
        asked.add(url.getHost() + (known == null ? "" : " waits"));
        if (down.contains(url.getHost())) {
            throw new IOException("Connection refused");
        }
        return answer.equals(known) ? null : new ExportClient.Download(answer, answer.getBytes(UTF_8));
    }
}
