package io.gossip.transport.netty;

import io.gossip.internal.Access;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how long the certificate of a peer gives it access, and on which authority that depends. TLS only checks a
 * certificate at one moment, and not at all when a session is resumed.
 */
final class Authorities implements Access.Trust {

    private final @Nullable Supplier<X509TrustManager> current;
    private @Nullable X509TrustManager read;
    private Set<Long> fingerprints = Set.of();

    /** Without a trust manager, only the expiry of a peer's own certificate counts. */
    Authorities(@Nullable Supplier<X509TrustManager> current) {
        this.current = current;
    }

    @Override
    public boolean trusts(long authority) {
        if (current == null) {
            return true;
        }
        X509TrustManager trusted = current.get();
        if (!trusted.equals(read)) {
            read = trusted;
            fingerprints = List.of(trusted.getAcceptedIssuers()).stream()
                    .map(Authorities::fingerprint)
                    .collect(Collectors.toSet());
        }
        return fingerprints.contains(authority);
    }

    @Nullable
    Access accessOf(List<X509Certificate> chain) {
        return current == null ? new Access(earlier(Instant.MAX, chain.get(0)), 0) : accessOf(chain, current.get());
    }

    /**
     * Follows the signatures from the peer's certificate to an authority. Where there is a choice, it takes the
     * certificate that lasts longest, and then the authority nearest to the root, which most members trust. This is fast after a handshake, because certificates remember their last check.
     *
     * @param chain what TLS has accepted, the peer's own certificate first
     * @return null if the chain leads to no trusted authority
     */
    static @Nullable Access accessOf(List<X509Certificate> chain, X509TrustManager trusted) {
        List<X509Certificate> authorities = List.of(trusted.getAcceptedIssuers());
        List<X509Certificate> unused = new ArrayList<>(chain);
        Access best = null;
        Instant until = Instant.MAX;
        X509Certificate next = chain.get(0);
        while (next != null) {
            X509Certificate link = next;
            unused.remove(link);
            until = earlier(until, link);
            X509Certificate authority = longest(authorities, one -> isSame(one, link) || Access.hasIssued(one, link));
            if (authority != null && (best == null || !earlier(until, authority).isBefore(best.until()))) {
                best = new Access(earlier(until, authority), fingerprint(authority));
            }
            next = longest(unused, one -> one.getBasicConstraints() >= 0 && Access.hasIssued(one, link));
        }
        return best;
    }

    private static @Nullable X509Certificate longest(List<X509Certificate> all, Predicate<X509Certificate> fits) {
        return all.stream()
                .filter(fits)
                .max(Comparator.comparing(one -> one.getNotAfter().toInstant()))
                .orElse(null);
    }

    private static Instant earlier(Instant until, X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        return end.isBefore(until) ? end : until;
    }

    private static boolean isSame(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && one.getPublicKey().equals(other.getPublicKey());
    }

    /** Of the key, so that it stays the same when the authority's certificate is renewed. */
    private static long fingerprint(X509Certificate authority) {
        try {
            byte[] key = authority.getPublicKey().getEncoded();
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(key))
                    .getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
