package io.gossip.applications.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WebSockets through the WebFlux gateway. The first part of the path selects a route of {@code application.yml}. */
class WebSocketsIT {

    /** From RFC 6455, section 1.3. */
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private static final char TEXT_FRAME = 0x81;

    private static final HttpClient USER = HttpClient.newHttpClient();

    @AutoClose
    private static final Cluster cluster = new Cluster();

    private final Caller gateway = cluster.caller(Api.WEBFLUX_GATEWAY, Retry.NO_RETRY);

    @AutoClose
    private final Server faulty = new Server("faulty");

    @BeforeEach
    void offerBothInstances() {
        cluster.healthy().behave(WebSocketsIT::greet);
        faulty.behave(WebSocketsIT::greet);
        cluster.offerSecond(faulty, gateway);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "ws"})
    void neverGoToAnInstanceThatRefuses(String route) {
        faulty.close();

        assertThat(greetings(route)).containsOnly("healthy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "ws"})
    void neverGoToAnInstanceThatRefusesAfterItHasAnswered(String route) {
        assertThat(greetings(route)).containsOnly("healthy", "faulty");

        faulty.close();

        assertThat(greetings(route)).containsOnly("healthy");
    }

    private List<String> greetings(String route) {
        URI uri = URI.create("ws://" + gateway.gatewayAddress() + "/" + route + "/chat");
        return Stream.generate(() -> greeting(uri)).limit(4).toList();
    }

    /** The first message on a new WebSocket, or why there is none. */
    private static String greeting(URI uri) {
        Greeting greeting = new Greeting();
        WebSocket socket = USER.newWebSocketBuilder().buildAsync(uri, greeting).join();
        try {
            return greeting.text
                    .completeOnTimeout("silence", 30, TimeUnit.SECONDS)
                    .join();
        } finally {
            socket.abort();
        }
    }

    /** Accepts a WebSocket and sends the name of the server. */
    private static void greet(Exchange exchange) throws IOException {
        String key = exchange.read().header("sec-websocket-key");
        String name = exchange.server().name();
        exchange.connection()
                .write("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                        + "Sec-WebSocket-Accept: " + sha1(key + KEY_SUFFIX) + "\r\n\r\n"
                        + TEXT_FRAME + (char) name.length() + name);
    }

    private static String sha1(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class Greeting implements WebSocket.Listener {

        final CompletableFuture<String> text = new CompletableFuture<>();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence message, boolean last) {
            text.complete(message.toString());
            return text;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            text.complete("closed with status " + status);
            return text;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            text.complete(failure.toString());
        }
    }
}
