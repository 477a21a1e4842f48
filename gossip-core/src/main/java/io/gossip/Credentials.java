package io.gossip;

import io.gossip.runtime.ConfigurationException;
import io.gossip.transport.netty.QuicConfig;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate of a node, and the authorities whose certificates it accepts from other nodes. Immutable. */
public final class Credentials {

    static final String KEYS_FOR_QUIC =
            "an RSA key, or an EC key on the curve P-256 or P-384, that can be read from its key store";

    private static final String PROPERTY = "credentials";

    private final SSLContext context;
    private final QuicConfig.Certificates managers;
    private final PrivateKey key;
    private final List<X509Certificate> chain;
    private final OwnChain ownChain;
    private final KeyStore authorities;
    private final @Nullable SSLParameters parameters;

    private Credentials(
            SSLContext context,
            QuicConfig.Certificates managers,
            PrivateKey key,
            List<X509Certificate> chain,
            OwnChain ownChain,
            KeyStore authorities,
            @Nullable SSLParameters parameters) {
        this.context = context;
        this.managers = managers;
        this.key = key;
        this.chain = chain;
        this.ownChain = ownChain;
        this.authorities = authorities;
        this.parameters = parameters;
    }

    /**
     * Reads credentials from key stores.
     *
     * @param own contains the private key and the certificate of this node. If there are several, the first one that comes from
     *     one of the authorities is used, or else the first one
     * @param password protects the private key; null if there is none
     * @param authorities contains the certificates of the authorities. They should issue certificates only for nodes of this cluster
     * @return the credentials
     * @throws ConfigurationException if there is no private key or no authority, or one of them cannot be read
     */
    public static Credentials of(KeyStore own, char @Nullable [] password, KeyStore authorities) {
        return of(own, null, password, authorities);
    }

    /**
     * Reads credentials from key stores, of which the node's own may have several keys.
     *
     * @param own contains the private key and the certificate of this node
     * @param alias the name of that key in the store; null to choose it as {@link #of(KeyStore, char[], KeyStore)} does
     * @param password protects the private key; null if there is none
     * @param authorities contains the certificates of the authorities. They should issue certificates only for nodes of this cluster
     * @return the credentials
     * @throws ConfigurationException if there is no such private key or no authority, or one of them cannot be read
     */
    public static Credentials of(
            KeyStore own, @Nullable String alias, char @Nullable [] password, KeyStore authorities) {
        try {
            if (authorities.size() == 0) {
                throw new ConfigurationException(PROPERTY, "no authority", "at least one trusted certificate");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            X509TrustManager trusted = (X509TrustManager) trust.getTrustManagers()[0];
            List<X509Certificate> issuers = List.of(trusted.getAcceptedIssuers());
            String chosen = alias == null ? choose(chains(own), issuers) : alias;
            List<X509Certificate> chain = chain(own, chosen);
            if (chain.isEmpty() || !(own.getKey(chosen, password) instanceof PrivateKey key)) {
                throw new ConfigurationException(
                        PROPERTY,
                        "the key alias '" + chosen + "'",
                        "one with the alias of a private key: " + chains(own).keySet());
            }
            if (!CertificateIdentities.belongTogether(key, chain.get(0))) {
                throw new ConfigurationException(
                        PROPERTY, "a private key for another certificate", "the key of the certificate");
            }
            OwnKey keys = new OwnKey(key, chain);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, trust.getTrustManagers(), null);
            return new Credentials(
                    context,
                    new QuicConfig.Certificates(keys, trusted),
                    key,
                    chain,
                    OwnChain.of(chain, issuers),
                    authorities,
                    null);
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException(PROPERTY, String.valueOf(e.getMessage()), "readable key stores");
        }
    }

    private static String choose(Map<String, List<X509Certificate>> chains, List<X509Certificate> issuers) {
        return chains.entrySet().stream()
                .filter(entry -> OwnChain.of(entry.getValue(), issuers).trusted() != null)
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> chains.keySet().stream().findFirst())
                .orElseThrow(() ->
                        new ConfigurationException(PROPERTY, "no private key", "a private key with its certificate"));
    }

    /** The certificates of all private keys, by alias. */
    private static Map<String, List<X509Certificate>> chains(KeyStore store) throws KeyStoreException {
        Map<String, List<X509Certificate>> chains = new LinkedHashMap<>();
        for (String alias : Collections.list(store.aliases())) {
            chains.put(alias, chain(store, alias));
        }
        chains.values().removeIf(List::isEmpty);
        return chains;
    }

    /** Empty unless the alias is that of a private key. */
    private static List<X509Certificate> chain(KeyStore store, String alias) throws KeyStoreException {
        Certificate[] chain = store.getCertificateChain(alias);
        return chain == null
                ? List.of()
                : Arrays.stream(chain)
                        .filter(X509Certificate.class::isInstance)
                        .map(X509Certificate.class::cast)
                        .toList();
    }

    /**
     * Returns a copy for certain protocols or cipher suites.
     *
     * @param allowed applied to each connection over TCP; QUIC always uses TLS 1.3
     * @return the copy
     */
    public Credentials with(SSLParameters allowed) {
        return new Credentials(context, managers, key, chain, ownChain, authorities, allowed);
    }

    SSLEngine engine() {
        SSLEngine engine = context.createSSLEngine();
        if (parameters != null) {
            engine.setSSLParameters(parameters);
        }
        return engine;
    }

    /** Whether QUIC's native library can be given the key, and signs and verifies with its kind. */
    boolean suitsQuic() {
        return "PKCS#8".equals(key.getFormat())
                && (key instanceof ECKey elliptic
                        ? elliptic.getParams().getOrder().bitLength() <= 384
                        : key.getAlgorithm().equals("RSA"));
    }

    QuicConfig.Certificates managers() {
        return managers;
    }

    PrivateKey key() {
        return key;
    }

    X509Certificate certificate() {
        return chain.get(0);
    }

    /** The certificate of this node, followed by those of its authorities as the key store has them. */
    List<X509Certificate> chain() {
        return chain;
    }

    OwnChain ownChain() {
        return ownChain;
    }

    KeyStore authorities() {
        return authorities;
    }

    /** Shows whose certificate it is, but no key. */
    @Override
    public String toString() {
        return "Credentials[" + certificate().getSubjectX500Principal() + ", valid until "
                + certificate().getNotAfter().toInstant() + "]";
    }
}
