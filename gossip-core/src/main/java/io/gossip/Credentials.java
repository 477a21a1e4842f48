package io.gossip;

import io.gossip.runtime.ConfigurationException;
import io.gossip.transport.netty.QuicConfig;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.Collections;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate of a node, and the authorities whose certificates it accepts from other nodes. Immutable. */
public final class Credentials {

    static final String KEYS_FOR_QUIC = "an RSA key, or an EC key on the curve P-256 or P-384";

    private static final String PROPERTY = "credentials";

    private final SSLContext context;
    private final QuicConfig.Certificates managers;
    private final PrivateKey key;
    private final X509Certificate certificate;
    private final KeyStore authorities;
    private final @Nullable SSLParameters parameters;

    private Credentials(
            SSLContext context,
            QuicConfig.Certificates managers,
            PrivateKey key,
            X509Certificate certificate,
            KeyStore authorities,
            @Nullable SSLParameters parameters) {
        this.context = context;
        this.managers = managers;
        this.key = key;
        this.certificate = certificate;
        this.authorities = authorities;
        this.parameters = parameters;
    }

    /**
     * Reads credentials from key stores.
     *
     * @param own contains the private key and the certificate of this node. If there are several, the first one is used
     * @param password protects the private key; null if there is none
     * @param authorities contains the certificates of the authorities. They should issue certificates only for nodes of this cluster
     * @return the credentials
     * @throws ConfigurationException if there is no private key or no authority, or one of them cannot be read
     */
    public static Credentials of(KeyStore own, char @Nullable [] password, KeyStore authorities) {
        try {
            if (authorities.size() == 0) {
                throw new ConfigurationException(PROPERTY, "no authority", "at least one trusted certificate");
            }
            String alias = Collections.list(own.aliases()).stream()
                    .filter(one -> isKey(own, one))
                    .findFirst()
                    .orElseThrow(() -> new ConfigurationException(
                            PROPERTY, "no private key", "a private key with its certificate"));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, password);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            PrivateKey key = (PrivateKey) own.getKey(alias, password);
            X509Certificate certificate = (X509Certificate) own.getCertificate(alias);
            if (!CertificateIdentities.belongTogether(key, certificate)) {
                throw new ConfigurationException(
                        PROPERTY, "a private key for another certificate", "the key of the certificate");
            }
            QuicConfig.Certificates managers = new QuicConfig.Certificates(
                    (X509ExtendedKeyManager) keys.getKeyManagers()[0], (X509TrustManager) trust.getTrustManagers()[0]);
            return new Credentials(context, managers, key, certificate, authorities, null);
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException(PROPERTY, String.valueOf(e.getMessage()), "readable key stores");
        }
    }

    private static boolean isKey(KeyStore store, String alias) {
        try {
            return store.isKeyEntry(alias);
        } catch (KeyStoreException e) {
            return false;
        }
    }

    /**
     * Returns a copy for certain protocols or cipher suites.
     *
     * @param allowed applied to each connection over TCP; QUIC always uses TLS 1.3
     * @return the copy
     */
    public Credentials with(SSLParameters allowed) {
        return new Credentials(context, managers, key, certificate, authorities, allowed);
    }

    SSLEngine engine() {
        SSLEngine engine = context.createSSLEngine();
        if (parameters != null) {
            engine.setSSLParameters(parameters);
        }
        return engine;
    }

    /** Whether QUIC's native library signs and verifies with this kind of key. */
    boolean suitsQuic() {
        return key instanceof ECKey elliptic
                ? elliptic.getParams().getOrder().bitLength() <= 384
                : key.getAlgorithm().equals("RSA");
    }

    QuicConfig.Certificates managers() {
        return managers;
    }

    PrivateKey key() {
        return key;
    }

    X509Certificate certificate() {
        return certificate;
    }

    KeyStore authorities() {
        return authorities;
    }

    /** Shows whose certificate it is, but no key. */
    @Override
    public String toString() {
        return "Credentials[" + certificate.getSubjectX500Principal() + ", valid until "
                + certificate.getNotAfter().toInstant() + "]";
    }
}
