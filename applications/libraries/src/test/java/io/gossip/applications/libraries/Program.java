package io.gossip.applications.libraries;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An application in a JVM of its own, which has the jars of some libraries and not those of the others. It logs into {@code target/logs}. */
final class Program implements AutoCloseable {

    private final Path log;
    private final Process process;

    Program(Class<?> main, Set<Library> libraries, List<String> properties) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath(libraries),
                main.getName()));
        properties.forEach(property -> command.add("--" + property));
        log = Files.createTempFile(Files.createDirectories(Path.of("target", "logs")), main.getSimpleName(), ".log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private static String classPath(Set<Library> libraries) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> Stream.of(Library.values())
                        .filter(library -> library.includes(new File(entry).getName()))
                        .allMatch(libraries::contains))
                .collect(Collectors.joining(File.pathSeparator));
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Waits until the program ends by itself. */
    void awaitSuccess() throws IOException, InterruptedException {
        if (!process.waitFor(3, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw new AssertionError("The program has failed:\n" + log());
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join().destroyForcibly();
    }
}
