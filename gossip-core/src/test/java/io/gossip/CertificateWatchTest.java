package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testing.Authority;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CertificateWatchTest {

    private final Authority authority = new Authority("cluster");
    private final VirtualTime time = new VirtualTime(0);
    private final RecordedLog log = new RecordedLog();
    private Credentials current = validInHours(0, 10);
    private final CertificateWatch watch = new CertificateWatch(time.eventLoop(), () -> current, true);

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void warnsOnceBeforeAndOnceAfterTheCertificateExpires() {
        watch.start();
        time.advance(Duration.ofHours(8));
        assertThat(log.messages()).isEmpty();
        time.advance(Duration.ofHours(3));
        assertThat(log.messages())
                .satisfiesExactly(
                        line -> assertThat(line).contains("expires at 1970-01-01T10:00:00Z"),
                        line -> assertThat(line).contains("expired at 1970-01-01T10:00:00Z"));
    }

    @Test
    void reportsAnInvalidCertificateAtTheStart() {
        current = validInHours(1, 10);
        watch.start();
        time.advance(Duration.ofMillis(1));
        assertThat(log.messages()).singleElement().asString().contains("not valid before 1970-01-01T01:00:00Z");
    }

    @Test
    void staysSilentAfterARenewalAndAfterTheNodeHasStopped() {
        watch.start();
        time.advance(Duration.ofHours(8));
        current = validInHours(8, 18);
        time.advance(Duration.ofHours(8));
        watch.stop();
        time.advance(Duration.ofHours(8));
        assertThat(log.messages()).isEmpty();
    }

    private Credentials validInHours(long from, long until) {
        return authority
                .issue("node", Instant.EPOCH.plus(Duration.ofHours(from)), Instant.EPOCH.plus(Duration.ofHours(until)))
                .credentials();
    }
}
