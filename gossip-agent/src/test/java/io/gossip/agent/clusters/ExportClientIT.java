package io.gossip.agent.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.gossip.agent.internal.Http;
import io.gossip.spring.boot.internal.export.ExportClient;
import io.gossip.spring.boot.internal.export.Exporters;
import io.gossip.testing.Authority;
import io.gossip.testing.FreePorts;
import io.gossip.testing.ThisMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;

/** The importer's requests, as a server on loopback sees them. */
class ExportClientIT {

    private static final String PASSWORD = "sesame";
    private static final String CIPHER = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    private final KeyStore keys = KeyStore.getInstance("PKCS12");
    private final KeyStore trusted = KeyStore.getInstance("PKCS12");
    private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();
    private final List<Runnable> stops = new ArrayList<>();
    private final AtomicReference<SSLSession> session = new AtomicReference<>();

    ExportClientIT() throws Exception {}

    @BeforeEach
    void createKeys() throws Exception {
        Authority authority = new Authority("regions");
        keys.load(null, null);
        for (String alias : List.of("first", "second")) {
            Authority.Identity one = authority.issueFor(Authority.newKeys("EC", 256), "localhost");
            keys.setKeyEntry(alias, one.key(), PASSWORD.toCharArray(), new Certificate[] {one.certificate()});
        }
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.certificate());
        bundles.registerBundle("own", bundle(null, SslOptions.NONE));
    }

    @AfterEach
    void stopServers() {
        stops.forEach(Runnable::run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "second", "SECOND"})
    void theAliasOfTheBundleChoosesTheCertificate(String alias) throws Exception {
        bundles.updateBundle("own", bundle(alias, SslOptions.NONE));

        client().to(serve(), null).next(null);

        assertThat(session.get().getPeerCertificates()[0]).isEqualTo(keys.getCertificate(alias));
    }

    @Test
    void theOptionsOfTheBundleApplyAlsoAfterAReload() throws Exception {
        URI url = serve();
        bundles.updateBundle("own", bundle(null, SslOptions.of(null, Set.of("TLSv1.2", "TLSv9"))));
        Exporters.Requests client = client().to(url, null);
        client.next(null);
        assertThat(session.get().getProtocol()).isEqualTo("TLSv1.2");
        assertThat(session.get().getCipherSuite()).isNotEqualTo(CIPHER);

        bundles.updateBundle("own", bundle(null, SslOptions.of(Set.of(CIPHER, "UNKNOWN"), null)));
        client.next(null);

        assertThat(session.get().getCipherSuite()).isEqualTo(CIPHER);
    }

    @Test
    void optionsThatAllowNothingDoNotFallBackOnTheDefaults() throws Exception {
        URI url = serve();
        bundles.updateBundle("own", bundle(null, SslOptions.of(Set.of("UNKNOWN"), null)));

        assertThatIOException()
                .isThrownBy(() -> client().to(url, null).next(null))
                .withMessageContaining("none of the ciphers");
    }

    @Test
    void aRequestGoesToTheGivenAddressAndChecksTheNameOfItsUrl() throws Exception {
        ThisMachine.assumeAddress("127.0.0.2");
        InetAddress second = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        URI url = serve(second, exchange -> exchange.sendResponseHeaders(200, -1));
        URI misnamed = URI.create(url.toString().replace("localhost", "127.0.0.2"));

        assertThat(client().to(url, second).next(null)).isNotNull();
        assertThatIOException()
                .isThrownBy(() -> client().to(misnamed, second).next(null))
                .withMessageContaining("subject alternative names");
    }

    @Test
    void aNameIsLookedUpUnlessTheJvmHasAProxy() throws Exception {
        URI url = URI.create("https://localhost:7990");
        assertThat(client().addressesOf(url)).containsExactly(InetAddress.getAllByName("localhost"));

        ProxySelector before = ProxySelector.getDefault();
        stops.add(() -> ProxySelector.setDefault(before));
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));

        assertThat(client().addressesOf(url)).isEmpty();
    }

    @Test
    void aDeadProxyIsNamedInPlaceOfTheAgent() throws Exception {
        URI url = serve();
        int port = FreePorts.first();
        ProxySelector before = ProxySelector.getDefault();
        stops.add(() -> ProxySelector.setDefault(before));
        InetAddress withoutName = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(withoutName, port)));

        assertThatIOException()
                .isThrownBy(() -> client().to(url, null).next(null))
                .isInstanceOf(Exporters.UnreachableException.class)
                .withMessageStartingWith("the proxy 127.0.0.1:" + port + " cannot be reached: ");
    }

    @Test
    void theDocumentOfTheStatus503IsAPartialExport() throws Exception {
        URI url = serve(InetAddress.getLoopbackAddress(), exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("Content-Encoding", "GZIP");
            exchange.sendResponseHeaders(503, 0);
            exchange.getResponseBody().write(Http.gzip("{}".getBytes(UTF_8)));
        });

        Exporters.Download download = client().to(url, null).next("known");

        assertThat(download.whole()).isFalse();
        assertThat(download.json()).asString(UTF_8).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource({"503, , '', is starting", "503, text/html, <html>, is starting", "502, application/json, {}, status 502"
    })
    void otherErrorsAreFailures(int status, String type, String body, String reason) throws Exception {
        URI url = serve(InetAddress.getLoopbackAddress(), exchange -> {
            if (type != null) {
                exchange.getResponseHeaders().add("Content-Type", type);
            }
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        });

        assertThatIOException()
                .isThrownBy(() -> client().to(url, null).next(null))
                .isNotInstanceOf(Exporters.UnreachableException.class)
                .withMessageContaining(reason);
    }

    private ExportClient client() {
        return new ImportSettings("west", List.of(), List.of("billing"), "own", null).client(bundles);
    }

    private SslBundle bundle(@Nullable String alias, SslOptions options) {
        return SslBundle.of(SslStoreBundle.of(keys, PASSWORD, trusted), SslBundleKey.of(null, alias), options);
    }

    private URI serve() throws IOException {
        return serve(InetAddress.getLoopbackAddress(), exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{}".getBytes(UTF_8));
        });
    }

    private URI serve(InetAddress address, HttpHandler handler) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(bundle(null, SslOptions.NONE).createSslContext()) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                        tls.setNeedClientAuth(true);
                        parameters.setSSLParameters(tls);
                    }
                });
        server.createContext("/", exchange -> {
            try (exchange) {
                session.set(((HttpsExchange) exchange).getSSLSession());
                handler.handle(exchange);
            }
        });
        server.start();
        stops.add(() -> server.stop(0));
        return URI.create("https://localhost:" + server.getAddress().getPort() + Exporters.PATH);
    }
}
