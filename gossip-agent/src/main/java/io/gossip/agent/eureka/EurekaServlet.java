package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.agent.internal.Http;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.runtime.Printable;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.UriUtils;

/** Eureka's HTTP protocol, under {@code /eureka/} and {@code /eureka/v2/}. */
final class EurekaServlet extends HttpServlet {

    static final int MAX_REQUEST_BYTES = 64_000;

    private static final Pattern HEALTH = Pattern.compile("/|/actuator/health(/liveness|/readiness)?/?");

    private final Leases leases;
    private final LegacyEurekaServers legacyServers;
    private final LeaseReplicator replicator;
    private final Supplier<Optional<FetchedRegistry>> listing;
    private final @Nullable String password;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(EurekaServlet.class));

    /** @param listing empty while instances may be missing */
    EurekaServlet(
            Leases leases,
            LegacyEurekaServers legacyServers,
            LeaseReplicator replicator,
            Supplier<Optional<FetchedRegistry>> listing,
            @Nullable String password) {
        this.leases = leases;
        this.legacyServers = legacyServers;
        this.replicator = replicator;
        this.listing = listing;
        this.password = password;
    }

    /** The statuses 404 and 503 have no body, because Spring's clients would try to read it. */
    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setHeader("X-Content-Type-Options", "nosniff");
        boolean reads = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
        if (reads && HEALTH.matcher(request.getRequestURI()).matches()) {
            // Also during the warm-up, which is of no use unless a load balancer lets the clients register.
            response.setContentType(Format.JSON.mediaType);
            response.getOutputStream().write("{\"status\":\"UP\"}".getBytes(UTF_8));
            return;
        }
        try {
            if (password != null && !Http.hasPassword(header(request, HttpHeaders.AUTHORIZATION), password)) {
                response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"Eureka\"");
                throw new RejectedRequestException(HttpStatus.UNAUTHORIZED, "The password is missing or wrong");
            }
            List<String> path = path(request);
            HttpStatus status = reads ? read(path, request, response) : write(path, request);
            response.setStatus(status.value());
        } catch (RejectedRequestException rejection) {
            warnings.warn(
                    rejection.status().name(),
                    "Refused " + Printable.of(request.getMethod() + " " + request.getRequestURI()) + " from "
                            + request.getRemoteAddr() + ": " + rejection.getMessage());
            response.setStatus(rejection.status().value());
            response.setContentType("text/plain;charset=UTF-8");
            response.getOutputStream().write((rejection.getMessage() + "\n").getBytes(UTF_8));
        }
    }

    private static String header(HttpServletRequest request, String name) {
        return String.join(",", Collections.list(request.getHeaders(name)));
    }

    /** Splits before it decodes, since an id may contain a slash. Empty for a path outside the protocol. */
    private static List<String> path(HttpServletRequest request) {
        List<String> path;
        try {
            path = Arrays.stream(request.getRequestURI().split("/", -1))
                    .filter(segment -> !segment.isEmpty())
                    .map(segment -> UriUtils.decode(segment, UTF_8))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw RejectedRequestException.invalid("The path has an invalid escape");
        }
        return path.size() < 2 || !path.get(0).equals("eureka")
                ? List.of()
                : path.subList(path.get(1).equals("v2") ? 2 : 1, path.size());
    }

    /** The path with a star for each name or id. */
    private static String pattern(List<String> path) {
        StringBuilder pattern = new StringBuilder();
        for (int i = 0; i < path.size(); i++) {
            pattern.append('/').append(i == 1 || i == 2 ? "*" : path.get(i).replace('/', '_'));
        }
        return pattern.toString();
    }

    private HttpStatus read(List<String> path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        FetchedRegistry now = listing.get().orElse(null);
        if (now == null) {
            return HttpStatus.SERVICE_UNAVAILABLE; // clients keep what they have, and try their next URL
        }
        Optional<CachedResponse> answer = switch (pattern(path)) {
            case "/apps" -> Optional.of(now.all());
            case "/apps/*" -> path.get(1).equals("delta") ? Optional.of(now.delta()) : now.application(path.get(1));
            case "/apps/*/*" -> now.instance(key(path)::equals);
            case "/instances/*" -> now.instance(key -> key.id().equals(path.get(1)));
            case "/vips/*" -> Optional.of(now.named(Instance.VIP, path.get(1)));
            case "/svips/*" -> Optional.of(now.named(Instance.SECURE_VIP, path.get(1)));
            default -> Optional.empty();
        };
        if (answer.isEmpty()) {
            return HttpStatus.NOT_FOUND;
        }
        Format format = format(request);
        boolean gzip = header(request, HttpHeaders.ACCEPT_ENCODING).contains("gzip");
        byte[] body = answer.get().bytes(format, gzip);
        if (gzip) {
            response.setHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        response.setContentType(format.mediaType);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
        return HttpStatus.OK;
    }

    private static Format format(HttpServletRequest request) {
        if (header(request, HttpHeaders.ACCEPT).contains("json")) {
            return Format.JSON;
        }
        return header(request, HttpHeaders.USER_AGENT).startsWith("Prometheus/")
                ? Format.XML_FOR_PROMETHEUS
                : Format.XML;
    }

    private HttpStatus write(List<String> path, HttpServletRequest request) throws IOException {
        return switch (request.getMethod() + " " + pattern(path)) {
            case "POST /apps/*" -> register(path.get(1), request);
            case "PUT /apps/*/*" -> renew(key(path), request);
            case "DELETE /apps/*/*" -> cancel(key(path));
            case "PUT /apps/*/*/status" -> {
                Status status = status(request);
                yield change(path, request, known -> known.overriddenWith(status, dirty(request)));
            }
            case "DELETE /apps/*/*/status" -> {
                Status status = request.getParameter("value") == null ? Status.UNKNOWN : status(request);
                yield change(path, request, known -> known.withoutOverride(status, dirty(request)));
            }
            case "PUT /apps/*/*/metadata" -> change(path, request, known -> known.withMetadata(parameters(request)));
            default -> HttpStatus.NOT_FOUND;
        };
    }

    private HttpStatus register(String app, HttpServletRequest request) throws IOException {
        // A page in a browser can send other types to loopback without asking.
        String type = header(request, HttpHeaders.CONTENT_TYPE).toLowerCase(Locale.ROOT);
        boolean xml = type.startsWith(Format.XML.mediaType);
        if (!xml && !type.startsWith(Format.JSON.mediaType)) {
            throw new RejectedRequestException(
                    HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                    "A registration must be " + Format.JSON.mediaType + " or " + Format.XML.mediaType);
        }
        byte[] body = request.getInputStream().readNBytes(MAX_REQUEST_BYTES + 1);
        if (body.length > MAX_REQUEST_BYTES) {
            throw new RejectedRequestException(
                    HttpStatus.CONTENT_TOO_LARGE, "A request may have " + MAX_REQUEST_BYTES + " bytes");
        }
        Instance instance =
                InstanceReader.read((xml ? XmlReader.parse(body) : InstanceReader.parse(body)).path("instance"));
        if (!instance.key().equals(new Key(app, instance.key().id()))) {
            throw RejectedRequestException.invalid("app must be the name in the path");
        }
        replicator.register(leases.register(instance).key());
        if (!instance.isCallable() && instance.calledPort() != 0) {
            warnings.warn(
                    "address",
                    "Members do not find an instance of " + Printable.of(instance.service())
                            + ", because they could not call "
                            + Printable.of(instance.hostName() + ":" + instance.calledPort())
                            + ". Check its hostName and port");
        }
        return HttpStatus.NO_CONTENT;
    }

    private HttpStatus renew(Key key, HttpServletRequest request) {
        Optional<Instance> renewed = leases.renew(key, dirty(request));
        renewed.map(Instance::key).ifPresent(replicator::renew);
        return found(renewed.isPresent());
    }

    private HttpStatus cancel(Key key) {
        boolean leased = leases.cancel(key);
        if (!leased && legacyServers.has(key)) {
            return found(legacyServers.change("DELETE", key, ""));
        }
        replicator.cancel(key);
        return found(leased);
    }

    /** Changes an instance where it is registered: here, or on the legacy servers. */
    private HttpStatus change(List<String> path, HttpServletRequest request, UnaryOperator<Instance> change) {
        Key key = key(path);
        StringJoiner rest = new StringJoiner("&", "/" + path.get(3) + "?", "");
        parameters(request).forEach((name, value) -> {
            boolean status = path.get(3).equals("status") && name.equals("value");
            rest.add(UriUtils.encode(name, UTF_8) + "="
                    + (status ? status(request).name() : UriUtils.encode(value, UTF_8)));
        });
        if (replicator.change(request.getMethod(), key, rest.toString(), change)) {
            return HttpStatus.OK;
        }
        return found(legacyServers.has(key) && legacyServers.change(request.getMethod(), key, rest.toString()));
    }

    private static Map<String, String> parameters(HttpServletRequest request) {
        Map<String, String> parameters = new HashMap<>();
        request.getParameterMap().forEach((name, values) -> parameters.put(name, values[0]));
        return parameters;
    }

    private static long dirty(HttpServletRequest request) {
        return InstanceReader.number(Objects.toString(request.getParameter("lastDirtyTimestamp"), ""));
    }

    private static Status status(HttpServletRequest request) {
        return InstanceReader.status(String.valueOf(request.getParameter("value")))
                .orElseThrow(
                        () -> RejectedRequestException.invalid("value must be one of " + List.of(Status.values())));
    }

    private static Key key(List<String> path) {
        return new Key(path.get(1), path.get(2));
    }

    private static HttpStatus found(boolean found) {
        return found ? HttpStatus.OK : HttpStatus.NOT_FOUND;
    }
}
