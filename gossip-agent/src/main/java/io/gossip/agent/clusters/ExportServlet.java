package io.gossip.agent.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.agent.internal.Http;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.spring.boot.internal.export.Exporters;
import io.micrometer.core.instrument.Counter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers {@code GET /v1/services} with the whole export. A request that names the current version in {@code If-None-Match}
 * waits for the next one, and otherwise gets the status 304, which tells the importer that its list is still right.
 *
 * <p>A partial export has the status 503 and another field than a whole one, so no importer can take it for the whole list.
 *
 * <p>A whole export looks as follows. A partial one has the field {@code live} in place of {@code services}, and is
 * sent without a wait. Importers ignore fields that they do not know.
 *
 * <pre>
 * {"services": {"billing": [
 *   {"id": "web3", "host": "10.0.0.7", "port": 8080, "secure": false, "metadata": {"zone": "a"}}]}}
 * </pre>
 *
 * <p>Each answer with the status 200 is the whole list, so an importer can change its exporter at any time, and a lost
 * answer does no harm. The {@code ETag} is the MD5 of the document, which an importer computes itself if a proxy
 * removes the header. A proxy that balances single requests makes an importer alternate between the lists of the
 * exporters.
 *
 * <p>A request occupies a thread while it waits, so Tomcat's 200 threads limit the number of importers.
 */
final class ExportServlet extends HttpServlet {

    /** For load balancers, which have no password. A partial list counts as healthy, because importers need it too. */
    static final String HEALTH = "/v1/health";

    /** Written and compressed once, however many importers ask. */
    private static final class Version {

        private final Export.@Nullable View view;
        private final boolean whole;
        private final byte[] json;
        private final byte[] compressed;
        private final String tag;
        private final CountDownLatch replaced = new CountDownLatch(1);

        Version(Export.@Nullable View view) {
            this.view = view;
            this.whole = view != null && view.whole();
            // By way of a string, whose encoder replaces half a surrogate pair.
            this.json = JsonMapper.shared()
                    .writeValueAsString(view == null ? Map.of() : Map.of(Exporters.field(whole), view.services()))
                    .getBytes(UTF_8);
            this.compressed = Http.gzip(json);
            this.tag = Exporters.tagOf(json);
        }
    }

    private final List<String> passwords;
    private final Counter refused;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(ExportServlet.class));
    private volatile Version current = new Version(null);
    private volatile @Nullable X509TrustManager importers;

    /** @param passwords none if importers need a certificate that is {@linkplain #trust trusted} */
    ExportServlet(List<String> passwords, Counter refused) {
        this.passwords = passwords;
        this.refused = refused;
    }

    /** Accepts client certificates by the truststore of this bundle from now on. */
    void trust(SslBundle bundle) {
        importers = (X509TrustManager) bundle.getManagers().getTrustManagers()[0];
    }

    /** Called by one thread at a time, with null while this agent is no member of its cluster. */
    void publish(Export.@Nullable View view) {
        Version before = current;
        if (!Objects.equals(view, before.view)) {
            current = new Version(view);
            before.replaced.countDown();
        }
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
        if (request.getRequestURI().equals(HEALTH)) {
            response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            response.setStatus(
                    current.view == null ? HttpServletResponse.SC_SERVICE_UNAVAILABLE : HttpServletResponse.SC_OK);
        } else if (!passwords.isEmpty()
                && passwords.stream().noneMatch(password -> Http.hasPassword(authorization, password))) {
            refuse(request, "the password is missing or wrong");
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"Gossip\"");
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
        } else if (passwords.isEmpty() && !hasTrustedCertificate(request)) {
            refuse(request, "its certificate has expired, or is no longer trusted");
            response.setStatus(HttpServletResponse.SC_FORBIDDEN);
        } else if (!request.getMethod().equals("GET")
                || !request.getRequestURI().equals(Exporters.PATH)) {
            response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        } else {
            answer(request, response);
        }
    }

    /** TLS checks a certificate once, and then keeps the connection or resumes its session without another check. */
    private boolean hasTrustedCertificate(HttpServletRequest request) {
        X509TrustManager trust = importers;
        if (trust == null
                || !(request.getAttribute("jakarta.servlet.request.X509Certificate")
                        instanceof X509Certificate[] chain)) {
            return false;
        }
        try {
            chain[0].checkValidity(); // the trust manager skips this for a certificate that is itself in the truststore
            trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException untrusted) {
            return false;
        }
    }

    private void refuse(HttpServletRequest request, String reason) {
        refused.increment();
        warnings.warn(reason, "Refused the export to " + request.getRemoteAddr() + ": " + reason);
    }

    private void answer(HttpServletRequest request, HttpServletResponse response) throws IOException {
        // A proxy that compresses marks the tag as weak.
        String known = Objects.toString(request.getHeader(HttpHeaders.IF_NONE_MATCH), "")
                .replace("W/", "");
        Version version = newerThan(known);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        if (version.whole) {
            response.setHeader(HttpHeaders.ETAG, version.tag);
            if (version.tag.equals(known)) {
                response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
                return;
            }
        } else {
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            if (version.view == null) {
                return;
            }
        }
        boolean gzip =
                String.valueOf(request.getHeader(HttpHeaders.ACCEPT_ENCODING)).contains("gzip");
        if (gzip) {
            response.setHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        byte[] body = gzip ? version.compressed : version.json;
        response.setContentType("application/json");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    /** The current version, after a wait if the importer has it. */
    private Version newerThan(String known) {
        Version version = current;
        try {
            return version.whole
                            && version.tag.equals(known)
                            && version.replaced.await(Exporters.MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS)
                    ? current
                    : version;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return version;
        }
    }
}
