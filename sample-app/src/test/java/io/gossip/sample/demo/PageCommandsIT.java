package io.gossip.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Copies the page's commands from a browser into real shells, and records what curl sends. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for POSIX shells")
class PageCommandsIT {

    private static final List<String> NAMES = List.of(
            "billing-3",
            "a'; touch run; '",
            "$(touch run) `touch run` $HOME !! *",
            "b\",\"force\":true,\"x\":\"\\",
            "one, two\ntouch run\t<b>é😀");

    /** Opens all members in a frame, and lists their commands. */
    private static final String COPIER = """
            <iframe src="/ops/pages/cluster"></iframe><pre></pre>
            <script>
            setInterval(() => {
              const all = selector => [...frames[0].document.querySelectorAll(selector)];
              all("details").forEach(folded => folded.open = true);
              document.querySelector("pre").textContent =
                all(".command").map(command => "COPIED:" + encodeURIComponent(command.textContent)).join(" ");
            }, 300);
            </script>
            """;

    private final List<Object> received = new CopyOnWriteArrayList<>();

    @Test
    void aNameStaysTextInTheCommandsWhateverCharactersItHas(@TempDir Path directory) throws Exception {
        RouterFunction<ServerResponse> routes = RouterFunctions.route()
                .GET(
                        "/copier",
                        request -> ServerResponse.ok()
                                .contentType(MediaType.TEXT_HTML)
                                .body(COPIER))
                .POST("/ops/orders", RequestPredicates.contentType(MediaType.APPLICATION_JSON), request -> {
                    received.add(request.body(Map.class));
                    return ServerResponse.ok().build();
                })
                .build();
        ApplicationContextInitializer<GenericApplicationContext> addRoutes =
                context -> context.registerBean("recorder", RouterFunction.class, () -> routes);
        try (Stage stage = new Stage(directory, "seed-1", "gossip.registration.enabled=false")) {
            NAMES.forEach(name -> stage.node(name, Map.of("service", "billing", "port", "808" + NAMES.indexOf(name))));
            var application = stage.start(stage.application("page-1")
                    .initializers(addRoutes)
                    .properties(
                            "gossip.registration.enabled=false",
                            "management.endpoints.web.base-path=/ops",
                            "management.endpoints.web.path-mapping.gossippage=pages/cluster",
                            "management.endpoints.web.path-mapping.gossip=orders"));
            Stage.eventually()
                    .until(() -> application
                                    .getBean(GossipNode.class)
                                    .catalog()
                                    .instances("billing")
                                    .size()
                            == NAMES.size());
            String dom = stage.open(
                    "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + "/copier");
            Path script = Files.write(
                    directory.resolve("commands"),
                    Pattern.compile("COPIED:(curl[^ <]+)")
                            .matcher(dom)
                            .results()
                            .map(found -> URLDecoder.decode(found.group(1), StandardCharsets.UTF_8))
                            .toList());
            assertThat(received).as("the page itself sends nothing").isEmpty();

            for (String shell : List.of("sh", "bash")) {
                ProcessBuilder process = new ProcessBuilder(shell, "-e", script.toString())
                        .directory(directory.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
                process.environment().put("no_proxy", "*");
                assertThat(process.start().waitFor()).isZero();
                assertThat(received)
                        .containsExactlyInAnyOrderElementsOf(NAMES.stream()
                                .flatMap(name -> Stream.of("OUT_OF_SERVICE", "UP")
                                        .map(status -> Map.of("operation", "set", "nodes", name, "status", status)))
                                .toList());
                assertThat(directory.resolve("run")).doesNotExist();
                received.clear();
            }
        }
    }
}
