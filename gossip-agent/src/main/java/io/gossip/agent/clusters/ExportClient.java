package io.gossip.agent.clusters;

import io.gossip.agent.internal.Http;
import io.gossip.spring.boot.internal.ListedServices;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.http.HttpHeaders;

/** Reaches the {@link ExportServlet}s of one import. Thread-safe. */
final class ExportClient implements Link.Network {

    private static final int TIMEOUT_MILLIS =
            (int) ExportServlet.LONGEST_WAIT.multipliedBy(2).toMillis();

    /** The timeouts of a connection apply to each read, and would not end an answer that trickles in. */
    private static final Duration LONGEST_REQUEST = Duration.ofSeconds(15);

    /** One version of an export; see {@link Export.View}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Download(@Nullable String tag, byte[] json, boolean whole) {}

    private final @Nullable String password;
    private volatile ClientTls tls = ClientTls.ofTheJvm();

    ExportClient(ImportSettings settings, SslBundles bundles) {
        this.password = settings.password();
        if (!settings.bundle().isEmpty()) {
            use(Values.bundle(
                    bundles, ImportSettings.PREFIX + "." + settings.name() + ".ssl-bundle", settings.bundle()));
            bundles.addBundleUpdateHandler(settings.bundle(), this::use);
        }
    }

    private void use(SslBundle bundle) {
        tls = ClientTls.of(bundle);
    }

    @Override
    public List<InetAddress> addressesOf(URI url) {
        try {
            // A proxy looks the name up itself, and may be the only one that can.
            return ProxySelector.getDefault().select(url).get(0).type() == Proxy.Type.DIRECT
                    ? List.of(InetAddress.getAllByName(url.getHost()))
                    : List.of();
        } catch (UnknownHostException reportedByTheRequest) {
            return List.of();
        }
    }

    @Override
    public Link.Requests to(URI url, @Nullable InetAddress address) {
        return new Link.Requests() {
            /** Serves many requests, because a connection is kept alive just for the same factory. */
            private ClosableSockets sockets = new ClosableSockets(tls, address);

            @Override
            public @Nullable Download next(@Nullable String known) throws IOException {
                if (!sockets.uses(tls)) {
                    sockets.close();
                    sockets = new ClosableSockets(tls, address);
                }
                return request(url, sockets, known);
            }
        };
    }

    private @Nullable Download request(URI url, ClosableSockets sockets, @Nullable String known) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) url.toURL().openConnection();
        connection.setSSLSocketFactory(sockets);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty(HttpHeaders.ACCEPT_ENCODING, "gzip");
        if (known != null) {
            connection.setRequestProperty(HttpHeaders.IF_NONE_MATCH, known);
        }
        if (password != null) {
            connection.setRequestProperty(HttpHeaders.AUTHORIZATION, Http.basic("importer:" + password));
        }
        CompletableFuture<Void> end =
                new CompletableFuture<Void>().orTimeout(LONGEST_REQUEST.toNanos(), TimeUnit.NANOSECONDS);
        var unused = end.exceptionally(late -> {
            sockets.close();
            return null;
        });
        try {
            return answer(connection, known != null);
        } catch (IOException | RuntimeException e) { // a connection that is closed meanwhile may throw anything
            throw new IOException(
                    end.isDone() ? "its answer takes more than " + LONGEST_REQUEST.toSeconds() + " s" : reason(e), e);
        } finally {
            end.complete(null);
        }
    }

    /** With TLS 1.3, a client whose certificate is refused often sees no more than a broken connection. */
    private String reason(Exception failure) {
        boolean unreachable = failure instanceof ConnectException || failure instanceof NoRouteToHostException;
        boolean broken = failure instanceof SSLException || (failure instanceof SocketException && !unreachable);
        return failure.getMessage() + (broken ? certificateAdvice() : "");
    }

    private String certificateAdvice() {
        return password != null
                ? ""
                : "; if this lasts, check that both certificates are valid and trusted, and that this agent's allows clientAuth";
    }

    private @Nullable Download answer(HttpURLConnection connection, boolean waits) throws IOException {
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_NOT_MODIFIED && waits) {
            return null;
        }
        boolean whole = status == HttpURLConnection.HTTP_OK;
        boolean partial = status == HttpURLConnection.HTTP_UNAVAILABLE
                && String.valueOf(connection.getContentType()).startsWith("application/json");
        InputStream body = whole ? connection.getInputStream() : partial ? connection.getErrorStream() : null;
        if (body == null) {
            connection.disconnect();
            throw new IOException(
                    switch (status) {
                        case HttpURLConnection.HTTP_UNAUTHORIZED -> "the password is missing or wrong";
                        case HttpURLConnection.HTTP_FORBIDDEN -> "status 403" + certificateAdvice();
                        case HttpURLConnection.HTTP_UNAVAILABLE ->
                            "it is starting or stopping, or is cut off from its cluster";
                        default -> "status " + status;
                    });
        }
        try (InputStream in = body;
                InputStream plain =
                        "gzip".equalsIgnoreCase(connection.getContentEncoding()) ? new GZIPInputStream(in) : in) {
            byte[] json = plain.readNBytes(ListedServices.MAX_BYTES + 1);
            return new Download(connection.getHeaderField(HttpHeaders.ETAG), json, whole);
        }
    }
}
