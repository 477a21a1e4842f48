package io.gossip.transport.netty;

import io.gossip.internal.Access;
import io.gossip.transport.netty.QuicConfig.Certificates;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicSslEngine;
import io.netty.handler.ssl.ClientAuth;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The TLS of QUIC connections: each end shows its current certificate and checks that of the other. */
final class QuicTls {

    private static final String APPLICATION_PROTOCOL = "gossip/1";

    /** Under this name a session has the result of the check: an {@link Access} or the exception. */
    private static final String VERDICT = "io.gossip.verdict";

    /** TLS 1.3 negotiates no key exchange that restricts the use of a certificate. */
    private static final String KEY_EXCHANGE = "UNKNOWN";

    private record Contexts(Certificates certificates, QuicSslContext client, QuicSslContext server) {

        static Contexts of(Certificates certificates) {
            Check check = new Check(certificates.trusted());
            return new Contexts(
                    certificates,
                    QuicSslContextBuilder.forClient()
                            .keyManager(certificates.own(), null)
                            .trustManager(check)
                            .applicationProtocols(APPLICATION_PROTOCOL)
                            .build(),
                    QuicSslContextBuilder.forServer(certificates.own(), null)
                            .trustManager(check)
                            .clientAuth(ClientAuth.REQUIRE)
                            .applicationProtocols(APPLICATION_PROTOCOL)
                            .build());
        }
    }

    private final Supplier<Certificates> certificates;
    private Contexts contexts;

    QuicTls(Supplier<Certificates> certificates) {
        this.certificates = certificates;
        this.contexts = Contexts.of(certificates.get());
    }

    QuicSslEngine clientEngine(QuicChannel channel) {
        return current().client.newEngine(channel.alloc());
    }

    QuicSslEngine serverEngine(QuicChannel channel) {
        return current().server.newEngine(channel.alloc());
    }

    /** What the peer's certificate was accepted for; null if none was checked, as in a resumed session. */
    static @Nullable Access access(QuicChannel channel) {
        return verdict(channel) instanceof Access access ? access : null;
    }

    /** Why this node has rejected the peer's certificate; the native library does not pass that on. */
    static @Nullable CertificateException rejection(QuicChannel channel) {
        return verdict(channel) instanceof CertificateException rejected ? rejected : null;
    }

    private static @Nullable Object verdict(QuicChannel channel) {
        SSLEngine engine = channel.sslEngine();
        return engine == null ? null : engine.getSession().getValue(VERDICT);
    }

    private Contexts current() {
        Certificates current = certificates.get();
        if (!current.equals(contexts.certificates)) {
            contexts = Contexts.of(current);
        }
        return contexts;
    }

    /** Checks a certificate as streams over TCP do, by its authority and not by a host name, and records the result. */
    private static final class Check extends X509ExtendedTrustManager {

        private final X509TrustManager trusted;

        Check(X509TrustManager trusted) {
            this.trusted = trusted;
        }

        private void check(X509Certificate[] chain, SSLEngine engine) throws CertificateException {
            try {
                if (engine.getUseClientMode()) {
                    checkServerTrusted(chain, KEY_EXCHANGE);
                } else {
                    checkClientTrusted(chain, KEY_EXCHANGE);
                }
            } catch (CertificateException e) {
                engine.getSession().putValue(VERDICT, e);
                throw e;
            }
            Access access = Authorities.accessOf(List.of(chain), trusted);
            if (access != null) {
                engine.getSession().putValue(VERDICT, access);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain, engine);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            trusted.checkClientTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain, engine);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            trusted.checkServerTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return trusted.getAcceptedIssuers();
        }
    }
}
