package io.gossip;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A link in a chain of certificates, each with a life of its own.
 *
 * @param chain its certificate first, and that of the root last
 */
record Issuer(KeyPair keys, List<X509Certificate> chain) {

    static final char[] PASSWORD = "changeit".toCharArray();

    private static final AtomicLong SERIAL = new AtomicLong();

    static Issuer root(String name, Instant from, Instant until) {
        return new Issuer(null, List.of()).authority(name, from, until);
    }

    Issuer authority(String name, Instant from, Instant until) {
        return issue(name, true, from, until);
    }

    Issuer node(String name, Instant from, Instant until, KeyPurposeId... uses) {
        return issue(name, false, from, until, uses);
    }

    X509Certificate certificate() {
        return chain.get(0);
    }

    /** Credentials with this chain that trust its root. */
    Credentials credentials() {
        return credentials(chain.get(chain.size() - 1));
    }

    Credentials credentials(X509Certificate... trusted) {
        return Credentials.of(addTo(emptyStore(), "node"), PASSWORD, trustStore(trusted));
    }

    KeyStore addTo(KeyStore store, String alias) {
        try {
            store.setKeyEntry(alias, keys.getPrivate(), PASSWORD, chain.toArray(X509Certificate[]::new));
            return store;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static KeyStore trustStore(X509Certificate... trusted) {
        try {
            KeyStore store = emptyStore();
            for (X509Certificate one : trusted) {
                store.setCertificateEntry("authority" + store.size(), one);
            }
            return store;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static KeyStore emptyStore() {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private Issuer issue(String name, boolean authority, Instant from, Instant until, KeyPurposeId... uses) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair own = generator.generateKeyPair();
            X500Principal subject = new X500Principal("CN=" + name);
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    chain.isEmpty() ? subject : certificate().getSubjectX500Principal(),
                    BigInteger.valueOf(SERIAL.incrementAndGet()),
                    Date.from(from),
                    Date.from(until),
                    subject,
                    own.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
            if (uses.length > 0) {
                builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses));
            }
            List<X509Certificate> longer = new ArrayList<>(chain);
            longer.add(
                    0,
                    new JcaX509CertificateConverter()
                            .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA")
                                    .build((chain.isEmpty() ? own : keys).getPrivate()))));
            return new Issuer(own, longer);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }
}
