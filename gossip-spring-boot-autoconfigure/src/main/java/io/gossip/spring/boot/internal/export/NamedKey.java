package io.gossip.spring.boot.internal.export;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** Lets a client socket present one key of a store, and no other. */
final class NamedKey extends X509ExtendedKeyManager {

    private final X509KeyManager all;
    private final Pattern name;

    NamedKey(X509KeyManager all, String alias) {
        this.all = all;
        // Stores ignore the case of an alias, and the key manager PKIX puts two numbers before it.
        this.name = Pattern.compile("(?iu)(\\d+\\.\\d+\\.)?" + Pattern.quote(alias));
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return Stream.of(keyTypes)
                .flatMap(type -> Stream.of(getClientAliases(type, issuers)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return Stream.of(Objects.requireNonNullElse(all.getClientAliases(keyType, issuers), new String[0]))
                .filter(name.asMatchPredicate())
                .toArray(String[]::new);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return all.getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return all.getPrivateKey(alias);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }
}
