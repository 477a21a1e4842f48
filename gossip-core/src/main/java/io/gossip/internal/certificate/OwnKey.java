package io.gossip.internal.certificate;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Offers TLS the one key of this node. The JDK's key managers choose among all keys of a store, and a key that cannot be extracted cannot be
 * copied to a store of its own.
 *
 * <p>The certificate is shown whichever authorities the other node asks for, so that it can log why it rejects it.
 */
final class OwnKey extends X509ExtendedKeyManager {

    private static final String ALIAS = "node";

    private final PrivateKey key;
    private final List<X509Certificate> chain;

    OwnKey(PrivateKey key, List<X509Certificate> chain) {
        this.key = key;
        this.chain = chain;
    }

    /**
     * A type such as {@code EC_RSA} also names the key of the authority. Bouncy Castle's TLS names the curve, as in
     * {@code EC/secp256r1}.
     */
    private @Nullable String aliasFor(String... keyTypes) {
        String own = key.getAlgorithm();
        String withCurve = chain.get(0).getPublicKey() instanceof ECKey elliptic
                ? "EC/secp" + elliptic.getParams().getOrder().bitLength() + "r1"
                : own;
        return Arrays.stream(keyTypes)
                        .anyMatch(type -> type.equals(own) || type.equals(withCurve) || type.startsWith(own + "_"))
                ? ALIAS
                : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
        return aliasFor(keyType) == null ? null : new String[] {ALIAS};
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
        return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }
}
