package io.gossip.sample.demo;

import io.gossip.sample.inventory.Condition;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;

/** A child process that runs this program. Its output is printed here, with its name in front of each line. */
final class ChildProcess {

    private final Process process;
    private final String name;
    private volatile boolean stopping;
    private volatile Condition condition = Condition.WELL;

    private ChildProcess(Process process, String name) {
        this.process = process;
        this.name = name;
    }

    /**
     * Starts a process. Its node gets the same name, from the service and the process id; see {@code Role}.
     *
     * @param service the service it offers
     * @param command the command to start
     * @param out where to print its output
     * @param ended called with the exit code when the process has ended
     */
    static ChildProcess start(
            String service, List<String> command, PrintStream out, ObjIntConsumer<ChildProcess> ended) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            ChildProcess child = new ChildProcess(process, service + "-" + process.pid());
            Thread watcher = new Thread(() -> child.watch(out, ended), child.name + "-watcher");
            watcher.setDaemon(true);
            watcher.start();
            return child;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    String name() {
        return name;
    }

    long pid() {
        return process.pid();
    }

    boolean stopping() {
        return stopping;
    }

    Condition condition() {
        return condition;
    }

    /** Tells the process how to treat its calls. */
    void become(Condition next) {
        try {
            process.getOutputStream().write((next.name() + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            condition = next;
        } catch (IOException alreadyGone) {
            // The process is stopping or has ended.
        }
    }

    /** Requests a graceful shutdown. */
    void stop() {
        stopping = true;
        try {
            process.getOutputStream().close();
        } catch (IOException alreadyGone) {
            // The process has already ended.
        }
    }

    /** Ends the process immediately, like {@code kill -9} or a power failure, so that its node cannot leave. */
    void kill() {
        stopping = true;
        process.destroyForcibly();
    }

    boolean awaitExit(long nanos) throws InterruptedException {
        return process.waitFor(nanos, TimeUnit.NANOSECONDS);
    }

    private void watch(PrintStream out, ObjIntConsumer<ChildProcess> ended) {
        print(out);
        try {
            ended.accept(this, process.waitFor());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void print(PrintStream out) {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                out.println(name + " | " + line);
            }
        } catch (IOException gone) {
            // The process was killed, so the pipe is broken.
        }
    }
}
