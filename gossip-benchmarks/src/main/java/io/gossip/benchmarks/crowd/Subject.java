package io.gossip.benchmarks.crowd;

import io.gossip.benchmarks.common.Child;
import io.gossip.benchmarks.common.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;

/** The real node in a process of its own: a {@link JavaNode}, or the agent of Go's Serf. */
final class Subject implements AutoCloseable {

    static final String NAME = "subject";
    static final int PORT = 7946;
    static final String KEY = Base64.getEncoder().encodeToString(Crowd.KEY.toArray());

    private final Child child;
    private final boolean isJava;

    private Subject(Process process, boolean isJava) {
        this.child = new Child("The node", process);
        this.isJava = isJava;
    }

    /**
     * Starts this engine, which waits for {@link #join}.
     *
     * @param wrapper a command that replaces itself with the rest of its arguments, or nothing
     */
    static Subject ofJava(String... wrapper) throws IOException {
        List<String> command = new ArrayList<>(List.of(wrapper));
        command.add(Processes.jdkTool("java"));
        command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.add("-XX:MarkSweepDeadRatio=0"); // or a collection leaves some garbage in place
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), JavaNode.class.getName()));
        Subject subject = new Subject(
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start(),
                true);
        subject.answer();
        return subject;
    }

    /** Starts Go's agent on the loopback interface. */
    static Subject ofGo() throws IOException {
        String command = "serf agent -node=" + NAME + " -bind=127.0.0.1:" + PORT + " -encrypt=" + KEY
                + " -log-level=err -tag service=subject -tag port=8080";
        Process process = new ProcessBuilder(command.split(" ", -1))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Pause.seconds(2);
        return new Subject(process, false);
    }

    /** Runs a command of the shell, which must succeed. */
    static void shell(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-ec", command)
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException(command + ": " + output);
        }
    }

    long pid() {
        return child.process().pid();
    }

    void join(String host, String seed) throws IOException {
        if (isJava) {
            ask(host + " " + seed);
        } else {
            shell("serf join " + seed);
        }
    }

    /** Gives a {@link JavaNode} an order, and returns its answer. */
    String ask(String order) throws IOException {
        return child.ask(order);
    }

    /** Gives an order whose {@link #answer} is read later. */
    void order(String order) throws IOException {
        child.send(order);
    }

    boolean hasAnswer() throws IOException {
        return child.hasAnswer();
    }

    /** Of all threads, including the garbage collector and the compiler. */
    double processorSeconds() {
        return child.process().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    /** What is left after a garbage collection. Go's agent does not tell. */
    OptionalLong heapBytes() throws IOException {
        return isJava ? OptionalLong.of(Long.parseLong(ask("heap"))) : OptionalLong.empty();
    }

    /** Without mapped files, which processes share. */
    long residentBytes() throws IOException {
        return Processes.memoryBytes(pid(), "RssAnon");
    }

    @Override
    public void close() {
        child.process().destroyForcibly().onExit().join();
    }

    String answer() throws IOException {
        return child.read();
    }
}
