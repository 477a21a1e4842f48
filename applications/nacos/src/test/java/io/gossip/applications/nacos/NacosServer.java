package io.gossip.applications.nacos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/** Runs rnacos, an independent server for Nacos's protocol. Alibaba's own server is not in Maven Central. */
final class NacosServer implements AutoCloseable {

    /** Clients also connect to the port that is 1000 higher. */
    static final int PORT = 17_848;

    private final Process process;

    NacosServer(Path folder) {
        ProcessBuilder builder = new ProcessBuilder("rnacos")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "rnacos.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "RNACOS_SDK_HOST",
                        "127.0.0.1",
                        "RNACOS_CONSOLE_HOST",
                        "127.0.0.1",
                        "RNACOS_HTTP_PORT",
                        Integer.toString(PORT),
                        "RNACOS_DATA_DIR",
                        folder.toString()));
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new TestAbortedException("needs rnacos on the PATH: cargo install --locked rnacos", missing);
        }
    }

    void awaitStart() {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(() -> {
            new Socket(InetAddress.getLoopbackAddress(), PORT).close();
            new Socket(InetAddress.getLoopbackAddress(), PORT + 1000).close();
        });
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
