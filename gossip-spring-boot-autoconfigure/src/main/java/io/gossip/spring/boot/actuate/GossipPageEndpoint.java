package io.gossip.spring.boot.actuate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.MimeType;
import org.springframework.util.StringUtils;

/**
 * The actuator endpoint {@code gossippage}: a web page that shows operators the cluster. All its links are relative, so it works under any
 * path, and behind proxies that add a prefix.
 */
@WebEndpoint(id = "gossippage", defaultAccess = Access.READ_ONLY)
final class GossipPageEndpoint {

    private static final String PAGE = "page.html";
    private static final String SCRIPT = "text/javascript";
    private static final Map<String, String> FILES = Map.of(
            "page.css",
            "text/css",
            "page.svg",
            "image/svg+xml",
            "page.js",
            SCRIPT,
            "calls.js",
            SCRIPT,
            "summary.js",
            SCRIPT,
            "map.js",
            SCRIPT,
            "commands.js",
            SCRIPT,
            "words.js",
            SCRIPT,
            "elements.js",
            SCRIPT);

    private final PageState state;
    private final String path;
    private final String operations;

    /**
     * Creates the endpoint.
     *
     * @param state what the page shows
     * @param path where the page is served, below the base path of the actuator
     * @param operations the same for the endpoint {@code gossip}
     */
    GossipPageEndpoint(PageState state, String path, String operations) {
        this.state = state;
        this.path = path.substring(path.lastIndexOf('/') + 1);
        int depth = StringUtils.countOccurrencesOf(StringUtils.trimLeadingCharacter(path, '/'), "/");
        this.operations = "../".repeat(depth) + StringUtils.trimLeadingCharacter(operations, '/');
    }

    /** The page. */
    @ReadOperation(produces = "text/html")
    public WebEndpointResponse<Object> page() throws IOException {
        return response(read(PAGE).replace("gossippage/", path + "/").replace("{operations}", operations), "text/html");
    }

    /** A file of the page, its data as {@code state}, or the part for scripts as {@code calls}; else null. */
    @ReadOperation(produces = {"application/json", "text/css", "image/svg+xml", SCRIPT})
    public @Nullable WebEndpointResponse<Object> file(@Selector String file) throws IOException {
        if (file.equals("state")) {
            return response(state.current(), "application/json");
        }
        if (file.equals("calls")) {
            return response(state.awaitCalls(), "application/json");
        }
        String type = FILES.get(file);
        return type == null ? null : response(read(file), type);
    }

    private static WebEndpointResponse<Object> response(Object body, String type) {
        return new WebEndpointResponse<>(body, new MimeType(MimeType.valueOf(type), StandardCharsets.UTF_8));
    }

    private static String read(String file) throws IOException {
        return resource(file).getContentAsString(StandardCharsets.UTF_8);
    }

    private static ClassPathResource resource(String file) {
        return new ClassPathResource(file, GossipPageEndpoint.class);
    }

    /** All files of the page. */
    static List<ClassPathResource> files() {
        return Stream.concat(Stream.of(PAGE, Finding.TEXTS), FILES.keySet().stream())
                .map(GossipPageEndpoint::resource)
                .toList();
    }
}
