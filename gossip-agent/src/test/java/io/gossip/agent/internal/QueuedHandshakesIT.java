package io.gossip.agent.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.gossip.testing.Authority;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;

class QueuedHandshakesIT {

    private static final String PASSWORD = "sesame";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ExecutorService clients = Executors.newCachedThreadPool();
    private TomcatWebServer server;
    private SSLSocketFactory sockets;
    private Semaphore turns;

    @BeforeEach
    void start() throws Exception {
        Authority authority = new Authority("regions");
        Authority.Identity own = authority.issueFor(Authority.newKeys("EC", 256), "localhost");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), PASSWORD.toCharArray(), new Certificate[] {own.certificate()});
        store.setCertificateEntry("authority", authority.certificate());
        SslBundle bundle = SslBundle.of(SslStoreBundle.of(store, PASSWORD, store), SslBundleKey.of(PASSWORD, "own"));
        sockets = bundle.createSslContext().getSocketFactory();

        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        factory.setProtocol(QueuedHandshakes.class.getName());
        factory.setSslBundles(new DefaultSslBundleRegistry("own", bundle));
        factory.setSsl(Ssl.forBundle("own"));
        server = (TomcatWebServer) WebServers.start(factory, "test", new HttpServlet() {
            @Override
            protected void service(HttpServletRequest request, HttpServletResponse response) {}
        });
        turns = ((QueuedHandshakes) server.getTomcat().getConnector().getProtocolHandler()).turns;
    }

    @AfterEach
    void stop() {
        turns.release(QueuedHandshakes.MAX_WAITING);
        clients.shutdownNow();
        server.stop();
        server.destroy();
    }

    @Test
    void aCrowdWaitsOrIsSentAwayWhileEstablishedConnectionsAreServed() throws Exception {
        try (SSLSocket established = connect()) {
            assertThat(ask(established)).startsWith("HTTP/1.1 200");
            int all = turns.drainPermits();
            List<Future<String>> crowd = new ArrayList<>();
            for (int i = 0; i < QueuedHandshakes.MAX_WAITING; i++) {
                crowd.add(clients.submit(this::askOnce));
            }
            await().atMost(TIMEOUT).until(() -> turns.getQueueLength() == QueuedHandshakes.MAX_WAITING);

            assertThatIOException().isThrownBy(this::askOnce).isNotInstanceOf(SocketTimeoutException.class);
            assertThat(ask(established)).startsWith("HTTP/1.1 200");

            turns.release(all);
            for (Future<String> answer : crowd) {
                assertThat(answer.get()).startsWith("HTTP/1.1 200");
            }
        }
    }

    @Test
    void clientsThatStopInTheMiddleOfAHandshakeHoldUpNoOther() throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = turns.availablePermits(); i >= 0; i--) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
                stalled.add(socket);
                socket.getOutputStream().write(new byte[] {22, 3, 1, 1, 0, 1}); // the beginning of a ClientHello
            }

            assertThat(askOnce()).startsWith("HTTP/1.1 200");
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private SSLSocket connect() throws IOException {
        SSLSocket socket = (SSLSocket) sockets.createSocket(InetAddress.getLoopbackAddress(), server.getPort());
        socket.setSoTimeout((int) TIMEOUT.toMillis() / 2);
        return socket;
    }

    private String askOnce() throws IOException {
        try (SSLSocket socket = connect()) {
            return ask(socket);
        }
    }

    /** The answer has no body, and arrives in one piece. */
    private static String ask(SSLSocket socket) throws IOException {
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        byte[] answer = new byte[1024];
        return new String(answer, 0, socket.getInputStream().read(answer), StandardCharsets.US_ASCII);
    }
}
