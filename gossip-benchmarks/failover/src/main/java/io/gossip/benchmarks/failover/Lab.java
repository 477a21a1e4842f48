package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Polling;
import io.gossip.benchmarks.common.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The processes of one run, which end with it. Their logs and files are in a directory of their own. */
final class Lab implements AutoCloseable {

    /** Many of these start quickly side by side. */
    static final List<String> SMALL_JVM = List.of("-Xms64m", "-Xmx384m", "-XX:TieredStopAtLevel=1");

    /** The network namespace is the benchmark's own, and Linux gives no client a port below 32768. */
    private static final AtomicInteger ports = new AtomicInteger(10_000);

    private final Path directory;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    Lab(String name) {
        directory = Path.of("target", "runs", name).toAbsolutePath();
    }

    static int port() {
        return ports.getAndIncrement();
    }

    Path file(String name) {
        try {
            return Files.createDirectories(directory).resolve(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String write(String name, List<String> lines) {
        try {
            return Files.write(file(name), lines).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    HostProcess host(String name, String classPath) {
        return host(name, classPath, SMALL_JVM);
    }

    HostProcess host(String name, String classPath, List<String> options) {
        ProcessBuilder host = new ProcessBuilder(javaCommand(classPath, options, List.of(Host.class.getName())));
        Process process = start(host.redirectError(log(name).toFile()));
        return new HostProcess(new Child(file(name).toString(), process));
    }

    /** The command that runs a main class with the class path of one of the POM's profiles. */
    List<String> javaCommand(String classPath, List<String> options, List<String> main) {
        List<String> command = new ArrayList<>();
        command.add(Processes.jdkTool("java"));
        command.addAll(options);
        try {
            String jars = Files.readString(Path.of("target", classPath + ".cp")).strip();
            command.addAll(List.of(
                    "-XX:+UseSerialGC",
                    "-XX:SharedArchiveFile=target/" + classPath + ".jsa",
                    "-Xlog:disable", // or warnings would be among a host's replies
                    // With the default on two cores, the JDK's HTTP client starts a thread for each call.
                    "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                    "-Djava.io.tmpdir=" + file(""),
                    "-cp",
                    "target/failover.jar:" + jars));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(main);
        return command;
    }

    /** Starts a server, and waits until it listens. */
    void server(String name, int port, List<String> command) {
        Process server = start(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(name).toFile()));
        if (!await(120, () -> !server.isAlive() || listens(port)) || !server.isAlive()) {
            throw new IllegalStateException(name + " does not start; see " + log(name));
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    /** Applies a function to all items at once, each in a thread of its own. */
    static <T, R> List<R> sideBySide(List<T> items, Function<T, R> function) {
        List<CompletableFuture<R>> results = items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> function.apply(item), Lab::startThread))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    /** Returns whether the condition came true in time. */
    static boolean await(int seconds, BooleanSupplier condition) {
        return Polling.await(seconds, 500, condition::getAsBoolean);
    }

    static void sleepUntil(long millis) {
        try {
            Thread.sleep(Math.max(0, millis - System.currentTimeMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static void progress(String message) {
        System.err.println(LocalTime.now(ZoneId.systemDefault()).withNano(0) + " " + message);
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    }

    private Path log(String name) {
        return file(name + ".log");
    }

    private Process start(ProcessBuilder builder) {
        try {
            Process process = builder.start();
            processes.add(process);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean listens(int port) {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
