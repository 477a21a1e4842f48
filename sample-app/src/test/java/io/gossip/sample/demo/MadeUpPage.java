package io.gossip.sample.demo;

import com.sun.net.httpserver.HttpServer;
import io.gossip.spring.boot.actuate.GossipEndpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Serves the real files of the cluster page with a state that a test supplies. */
final class MadeUpPage implements AutoCloseable {

    /**
     * Shows the page in a frame as wide as a phone, which a browser's window cannot be. Opens all that is folded,
     * clicks the service that the fragment of its URL names or else types the fragment into the filter, and copies the
     * result into its own document.
     */
    private static final String PHONE = """
            <iframe src="page.html" style="width: 390px; height: 800px; border: 0"></iframe><pre></pre>
            <script>
            setInterval(() => {
              const page = frames[0].document, filter = page.getElementById("filter");
              if (!filter ) return;
              page.querySelectorAll("details").forEach(folded => folded.open = true);
              const text = location.hash.slice(1), box = page.getElementById("map " + text);
              if (!box) {
                filter.value = text;
                filter.dispatchEvent(new Event("input"));
              } else if (box.ariaPressed !== "true") {
                box.dispatchEvent(new Event("click", { bubbles: true }));
              }
              const { scrollWidth, clientWidth } = page.documentElement;
              document.querySelector("pre").textContent = "too wide by " + (scrollWidth - clientWidth) + "; "
                + page.querySelectorAll(".calls tbody tr").length + " rows; "
                + page.querySelectorAll(".finding").length + " findings; " + page.images.length + " images; "
                + page.querySelectorAll(".box").length + " boxes";
            }, 400);
            </script>
            """;

    private static final Map<String, String> TYPES = Map.of("js", "text/javascript", "css", "text/css");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    MadeUpPage(String state) throws IOException {
        Map<String, String> own = Map.of("state", state, "phone.html", PHONE);
        server.createContext("/", exchange -> {
            String file = exchange.getRequestURI().getPath().replaceAll(".*/", "");
            try (exchange;
                    InputStream content = own.containsKey(file)
                            ? new ByteArrayInputStream(own.get(file).getBytes(StandardCharsets.UTF_8))
                            : GossipEndpoint.class.getResourceAsStream(file)) {
                exchange.getResponseHeaders()
                        .add("Content-Type", TYPES.getOrDefault(file.replaceAll(".*\\.", ""), "text/html"));
                exchange.sendResponseHeaders(200, 0);
                content.transferTo(exchange.getResponseBody());
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/page.html";
    }

    String urlOfPhone(String filter) {
        return url().replace("page.html", "phone.html#" + filter);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
