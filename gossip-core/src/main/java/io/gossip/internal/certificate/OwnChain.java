package io.gossip.internal.certificate;

import io.gossip.internal.Access;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates on which the acceptance of this node depends. It is examined without a trust manager, which may ask other servers.
 *
 * @param shown the node's own, and those of the authorities between it and the trusted one
 * @param trusted the authority in the truststore that has issued the last of them; null if there is none
 */
record OwnChain(List<X509Certificate> shown, @Nullable X509Certificate trusted) {

    private static final List<String> CLIENT_AND_SERVER = List.of("1.3.6.1.5.5.7.3.2", "1.3.6.1.5.5.7.3.1");
    private static final String ANY_USE = "2.5.29.37.0";

    /** Leaves out what a key store has beyond the trusted authority, such as an old root that has signed it as well. */
    static OwnChain of(List<X509Certificate> stored, List<X509Certificate> authorities) {
        for (int i = 0; i < stored.size(); i++) {
            X509Certificate last = stored.get(i);
            Optional<X509Certificate> issuer = authorities.stream()
                    .filter(authority -> authority.equals(last) || Access.hasIssued(authority, last))
                    .max(Comparator.comparing(X509Certificate::getNotAfter));
            if (issuer.isPresent()) {
                return new OwnChain(stored.subList(0, i + 1), issuer.get());
            }
        }
        return new OwnChain(stored, null);
    }

    /** When the last of the certificates becomes valid. */
    Instant validFrom() {
        return all().map(OwnChain::from).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Why other nodes reject the chain at this time. */
    Optional<String> invalidity(Instant now) {
        return all().flatMap(one -> invalidity(one, now).stream()).findFirst();
    }

    private Optional<String> invalidity(X509Certificate certificate, Instant now) {
        if (now.isBefore(from(certificate))) {
            return Optional.of(name(certificate) + " is not valid before " + from(certificate));
        }
        return now.isAfter(until(certificate))
                ? Optional.of(name(certificate) + " expired at " + until(certificate))
                : Optional.empty();
    }

    /** Names the first certificate to end among those that are in the last tenth of their life. */
    Optional<String> nearEnd(Instant now) {
        return all().filter(one -> now.isAfter(
                        until(one).minus(Duration.between(from(one), until(one)).dividedBy(10))))
                .min(Comparator.comparing(OwnChain::until))
                .map(one -> name(one) + " expires at " + until(one));
    }

    /** Why nodes with the same truststore reject the chain at any time. */
    Optional<String> defect() {
        if (trusted == null) {
            return Optional.of("no authority in the truststore has issued the certificate, or its chain is incomplete");
        }
        try {
            List<String> uses = shown.get(0).getExtendedKeyUsage();
            return uses == null || uses.contains(ANY_USE) || uses.containsAll(CLIENT_AND_SERVER)
                    ? Optional.empty()
                    : Optional.of("the certificate lacks clientAuth or serverAuth");
        } catch (CertificateParsingException e) {
            return Optional.of("the extended key usage of the certificate cannot be read");
        }
    }

    private Stream<X509Certificate> all() {
        return Stream.concat(shown.stream(), Stream.ofNullable(trusted));
    }

    private String name(X509Certificate certificate) {
        return certificate.equals(shown.get(0))
                ? "certificate of this node"
                : "certificate of this node's authority " + certificate.getSubjectX500Principal();
    }

    private static Instant from(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    private static Instant until(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
