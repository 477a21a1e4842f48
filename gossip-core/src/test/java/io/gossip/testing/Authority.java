package io.gossip.testing;

import io.gossip.Credentials;
import io.gossip.internal.certificate.KeyMaterial;
import io.gossip.transport.netty.QuicConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates for nodes. */
public final class Authority {

    private static final AtomicLong SERIAL = new AtomicLong(1);
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final String name;
    private final KeyPair keys;
    private final X509Certificate certificate;
    private final X509Certificate root;

    /** This authority and those above it, without the root. */
    private final List<X509Certificate> intermediates;

    /**
     * A certificate and its key.
     *
     * @param certificate names the node
     * @param key its private key
     * @param authority the root that it comes from
     * @param intermediates the authorities in between, its issuer first
     */
    public record Identity(
            X509Certificate certificate,
            PrivateKey key,
            X509Certificate authority,
            List<X509Certificate> intermediates) {

        /** One that the root has issued itself. */
        public Identity(X509Certificate certificate, PrivateKey key, X509Certificate authority) {
            this(certificate, key, authority, List.of());
        }

        /** Credentials with this certificate that trust those of the same authority. */
        public Credentials credentials() {
            return credentials(authority);
        }

        /** Credentials with this certificate that trust the given authority. */
        public Credentials credentials(X509Certificate trusted) {
            return Credentials.of(keyStore(), PASSWORD, trustStore(trusted));
        }

        /** The content of {@link #credentials()}. */
        public KeyMaterial material() {
            return material(authority);
        }

        /** The content of {@link #credentials(X509Certificate)}. */
        public KeyMaterial material(X509Certificate trusted) {
            return KeyMaterial.of(keyStore(), null, PASSWORD, trustStore(trusted));
        }

        /** The same as {@link #credentials()}, for a transport without a node. */
        public QuicConfig.Certificates certificates() {
            try {
                KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
                own.init(keyStore(), PASSWORD);
                TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
                trusted.init(trustStore(authority));
                return new QuicConfig.Certificates((X509ExtendedKeyManager) own.getKeyManagers()[0], (X509TrustManager)
                        trusted.getTrustManagers()[0]);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        /** Writes a file for another process. */
        public void save(Path file) throws GeneralSecurityException, IOException {
            KeyStore store = keyStore();
            store.setCertificateEntry("authority", authority);
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, PASSWORD);
            }
        }

        /** Reads what {@link #save} has written. */
        public static Identity load(Path file) throws GeneralSecurityException, IOException {
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD);
            return new Identity(
                    (X509Certificate) store.getCertificate("node"),
                    (PrivateKey) store.getKey("node", PASSWORD),
                    (X509Certificate) store.getCertificate("authority"));
        }

        private KeyStore keyStore() {
            Certificate[] chain = Stream.concat(Stream.of(certificate), intermediates.stream())
                    .toArray(Certificate[]::new);
            return store("node", new KeyStore.PrivateKeyEntry(key, chain), PASSWORD);
        }

        private static KeyStore trustStore(X509Certificate trusted) {
            return store("authority", new KeyStore.TrustedCertificateEntry(trusted), null);
        }

        private static KeyStore store(String alias, KeyStore.Entry entry, char[] password) {
            try {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                store.setEntry(alias, entry, new KeyStore.PasswordProtection(password));
                return store;
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException(e);
            }
        }

        /** The certificate as text. */
        public String certificatePem() {
            return pem(certificate);
        }

        /** The private key as text. */
        public String keyPem() {
            return pem("PRIVATE KEY", key.getEncoded());
        }
    }

    /** Creates an authority that trusts itself. */
    public Authority(String name) {
        this.name = name;
        keys = newKeys("EC", 256);
        certificate = sign(name, keys, name, keys.getPrivate(), true, inHours(-1), inHours(24));
        root = certificate;
        intermediates = List.of();
    }

    private Authority(String name, Authority issuer, boolean ca, Instant until) {
        this.name = name;
        keys = newKeys("EC", 256);
        certificate = sign(name, keys, issuer.name, issuer.keys.getPrivate(), ca, inHours(-2), until);
        root = issuer.root;
        intermediates = Stream.concat(Stream.of(certificate), issuer.intermediates.stream())
                .toList();
    }

    /** Creates an authority below this one, which is valid for a day. */
    public Authority intermediate(String subject) {
        return intermediate(subject, inHours(24));
    }

    /** Creates an authority below this one. */
    public Authority intermediate(String subject, Instant until) {
        return new Authority(subject, this, true, until);
    }

    /** A node that issues certificates, although its own does not allow that. */
    public Authority impostor(String node) {
        return new Authority(node, this, false, inHours(24));
    }

    /** The certificate of the authority. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** The certificate of the authority as text. */
    public String pem() {
        return pem(certificate);
    }

    /** Issues a certificate that is valid for a day. */
    public Identity issue(String node) {
        return issue(node, "EC", 256);
    }

    /** Issues a certificate for another kind of key. */
    public Identity issue(String node, String algorithm, int bits) {
        return issue(node, newKeys(algorithm, bits), inHours(-1), inHours(24));
    }

    /** Issues a certificate without a subject, as cert-manager and SPIRE do; the names are DNS names or URIs. */
    public Identity issueFor(KeyPair own, String... names) {
        GeneralName[] alternatives = Stream.of(names)
                .map(one -> new GeneralName(
                        one.contains("://") ? GeneralName.uniformResourceIdentifier : GeneralName.dNSName, one))
                .toArray(GeneralName[]::new);
        return new Identity(
                sign("", own, name, keys.getPrivate(), false, inHours(-1), inHours(24), alternatives),
                own.getPrivate(),
                root,
                intermediates);
    }

    /** Issues a certificate for a certain time. */
    public Identity issue(String node, Instant from, Instant until) {
        return issue(node, newKeys("EC", 256), from, until);
    }

    /** Issues a certificate that expired an hour ago. */
    public Identity issueExpired(String node) {
        return issue(node, inHours(-24), inHours(-1));
    }

    private Identity issue(String node, KeyPair own, Instant from, Instant until) {
        return new Identity(
                sign(node, own, name, keys.getPrivate(), false, from, until), own.getPrivate(), root, intermediates);
    }

    private static Instant inHours(int hours) {
        return Instant.now().plus(Duration.ofHours(hours));
    }

    /** Makes a key for {@link #issueFor}. */
    public static KeyPair newKeys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509Certificate sign(
            String subject,
            KeyPair keys,
            String issuer,
            PrivateKey issuerKey,
            boolean ca,
            Instant from,
            Instant until,
            GeneralName... alternatives) {
        try {
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    new X500Principal("CN=" + issuer),
                    BigInteger.valueOf(SERIAL.incrementAndGet()),
                    Date.from(from),
                    Date.from(until),
                    new X500Principal(subject.isEmpty() ? "" : "CN=" + subject),
                    keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(ca));
            if (alternatives.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, true, new GeneralNames(alternatives));
            }
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey)));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }
}
