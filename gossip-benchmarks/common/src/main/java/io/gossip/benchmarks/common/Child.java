package io.gossip.benchmarks.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;

/**
 * A process that answers each line of its input with one line of output.
 *
 * @param name what an error calls it
 * @param process the running process
 */
public record Child(String name, Process process) {

    /**
     * In the child: keeps the standard output for answers, and sends all else to the standard error.
     *
     * @return the stream for answers
     */
    public static PrintStream answers() {
        PrintStream answers = System.out;
        System.setOut(System.err);
        return answers;
    }

    /**
     * Sends a line, and waits for its answer. Several threads may ask.
     *
     * @param line without a line break
     * @return the answer
     * @throws IOException if the process has ended
     */
    public synchronized String ask(String line) throws IOException {
        send(line);
        return read();
    }

    /**
     * Sends a line whose answer is read later.
     *
     * @param line without a line break
     * @throws IOException if the process has ended
     */
    public void send(String line) throws IOException {
        process.outputWriter(UTF_8).append(line).append('\n').flush();
    }

    /**
     * Looks for an answer without waiting.
     *
     * @return whether one has begun to arrive
     * @throws IOException if the output cannot be read
     */
    public boolean hasAnswer() throws IOException {
        return process.inputReader(UTF_8).ready();
    }

    /**
     * Waits for a line.
     *
     * @return the line
     * @throws IOException if the process has ended
     */
    public String read() throws IOException {
        String line = process.inputReader(UTF_8).readLine();
        if (line == null) {
            throw new EOFException(name + " has ended; see its log");
        }
        return line;
    }
}
