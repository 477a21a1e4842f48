package io.gossip.internal.preload;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads from a JVM's log which classes it loads when it starts its first node. */
@Tag("slow")
class ClassPreloaderIT {

    private static List<String> loadedByTheStart;

    /** The program of the observed JVM; loading a class marks a position in its log. */
    static final class FirstNode {

        private FirstNode() {}

        public static void main(String[] args) throws Exception {
            ClassPreloader.protocol();
            ClassPreloader.sockets();
            Class.forName(Preloaded.class.getName());
            CountDownLatch ready = new CountDownLatch(1);
            try (GossipNode node = Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .memberlist(settings -> settings.gossipInterval(
                                    Duration.ZERO) // later classes are not part of the start
                            .probeInterval(Duration.ofHours(1))
                            .pushPullInterval(Duration.ofHours(1)))
                    .onEvent(event -> mark(ready))
                    .start()) {
                node.serf().members();
                ready.await(); // classes needed for closing are not part of it either
            }
        }

        private static void mark(CountDownLatch ready) {
            try {
                Class.forName(Ready.class.getName());
                ready.countDown();
            } catch (ClassNotFoundException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** The usual way to start a node. */
    static final class PlainStart {

        private PlainStart() {}

        public static void main(String[] args) throws Exception {
            Gossip.builder().bind("127.0.0.1", 0).start().shutdown();
            awaitPreloading();
        }
    }

    /** For programs that start their node later. */
    static final class Preload {

        private Preload() {}

        public static void main(String[] args) throws InterruptedException {
            Gossip.preload();
            awaitPreloading();
        }
    }

    private static void awaitPreloading() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("gossip-preload")) {
                thread.join();
            }
        }
    }

    static final class Preloaded {
        private Preloaded() {}
    }

    static final class Ready {
        private Ready() {}
    }

    @BeforeAll
    static void startANode(@TempDir Path directory) throws IOException, InterruptedException {
        List<String> loaded = classesLoadedBy(FirstNode.class, directory);
        loadedByTheStart =
                loaded.subList(loaded.indexOf(Preloaded.class.getName()) + 1, loaded.indexOf(Ready.class.getName()));
    }

    private static List<String> classesLoadedBy(Class<?> program, Path directory)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:class+load:file=classes.log:none:filecount=0",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        program.getName())
                .directory(directory.toFile())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).isZero();
        return Files.readAllLines(directory.resolve("classes.log")).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    void startPreloadsClasses(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(classesLoadedBy(PlainStart.class, directory))
                .contains("io.gossip.internal.preload.ClassPreloader$InlineEventLoop");
    }

    @Test
    void preloadingLoadsTheProtocolAndTheSocketsWithoutANode(@TempDir Path directory)
            throws IOException, InterruptedException {
        assertThat(classesLoadedBy(Preload.class, directory))
                .contains("io.gossip.serf.Serf", "io.netty.channel.socket.nio.NioDatagramChannel")
                .doesNotContain("io.gossip.GossipBuilder");
    }

    @Test
    void startLoadsNoFurtherProtocolClasses() {
        assertThat(loadedByTheStart)
                .filteredOn(name -> name.matches("io\\.gossip\\.(wire|memberlist|serf|discovery)\\..*"))
                .isEmpty();
    }

    @Test
    void startLoadsNoFurtherSocketClasses() {
        assertThat(loadedByTheStart)
                .filteredOn(name -> name.matches("io\\.netty\\.(buffer\\..*|channel\\.socket\\.nio\\.Nio\\w+Channel)"))
                .isEmpty();
    }

    @Test
    void startReadsNoAnnotationsThatNeedProxies() {
        assertThat(loadedByTheStart).filteredOn(name -> name.contains("$Proxy")).isEmpty();
    }
}
