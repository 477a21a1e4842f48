package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.certificate.CertificateWatch;
import io.gossip.internal.certificate.CurrentCredentials;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CertificateWatchTest {

    private final Issuer authority = Issuer.root("cluster", hours(0), hours(1_000));
    private final VirtualTime time = new VirtualTime(0);
    private final RecordedLog log = new RecordedLog();
    private Credentials current = validInHours(0, 10);
    private final CertificateWatch watch = new CertificateWatch(
            time.eventLoop(), new CurrentCredentials(() -> current.material, true, time.eventLoop()::calendarTime));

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
        new CertificateWatch(
                        time.eventLoop(),
                        new CurrentCredentials(() -> current.material, true, time.eventLoop()::calendarTime))
                .start();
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
        assertThat(log.messagesOf("CertificateWatch")).isEmpty();
    }

    @Test
    void renewalIsUsedFromTheSecondInWhichItBecomesValid() {
        watch.start();
        current = validInHours(1, 20);
        time.advance(Duration.ofHours(1).minusSeconds(1));
        assertThat(log.messages())
                .containsExactly(
                        "The renewed certificate is not used: the new certificate of this node is not valid before"
                                + " 1970-01-01T01:00:00Z. This node keeps its old certificate and authorities until then");
        time.advance(Duration.ofSeconds(2));
        assertThat(log.messages())
                .hasSize(2)
                .last()
                .asString()
                .contains("uses its renewed certificate", "1970-01-01T20:00:00Z");
    }

    private Credentials validInHours(long from, long until) {
        return authority.node("node", hours(from), hours(until)).credentials();
    }

    private static Instant hours(long hours) {
        return Instant.EPOCH.plus(Duration.ofHours(hours));
    }
}
