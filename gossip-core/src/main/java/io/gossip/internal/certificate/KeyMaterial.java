package io.gossip.internal.certificate;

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

/** The content of a node's {@code Credentials}: key, certificates and authorities. Immutable; a renewal is another object. */
public final class KeyMaterial {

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

    private KeyMaterial(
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

    /** Reads key stores; see {@code Credentials.of}. */
    public static KeyMaterial of(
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
            if (!Signatures.belongTogether(key, chain.get(0).getPublicKey())) {
                throw new ConfigurationException(
                        PROPERTY, "a private key for another certificate", "the key of the certificate");
            }
            OwnKey keys = new OwnKey(key, chain);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, trust.getTrustManagers(), null);
            return new KeyMaterial(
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

    public KeyMaterial with(SSLParameters allowed) {
        return new KeyMaterial(context, managers, key, chain, ownChain, authorities, allowed);
    }

    public SSLEngine engine() {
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

    public QuicConfig.Certificates managers() {
        return managers;
    }

    PrivateKey key() {
        return key;
    }

    public X509Certificate certificate() {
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
