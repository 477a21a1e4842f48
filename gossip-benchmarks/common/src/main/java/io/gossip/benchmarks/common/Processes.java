package io.gossip.benchmarks.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the JDK's programs, signals processes and reads their memory. Needs Linux. */
public final class Processes {

    private Processes() {}

    /**
     * Finds a program of the JDK that runs this code.
     *
     * @param name such as {@code java} or {@code jcmd}
     * @return its path
     */
    public static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /**
     * Sends a signal to several processes at once.
     *
     * @param signal such as {@code STOP}
     * @param processes the recipients
     * @return the milliseconds since the epoch at which all have had the signal
     * @throws IOException if none of them is running
     */
    public static long signal(String signal, List<Process> processes) throws IOException {
        String kill = processes.stream()
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" ", "kill -" + signal + " ", ""));
        Process shell = new ProcessBuilder("bash", "-c", kill + " && echo ${EPOCHREALTIME/[.,]/}").start();
        String micros = shell.inputReader().readLine();
        if (micros == null) {
            throw new IOException(kill + " has failed: " + shell.errorReader().readLine());
        }
        return Long.parseLong(micros) / 1_000;
    }

    /**
     * Reads an amount of memory from {@code /proc}.
     *
     * @param pid the process
     * @param field a field of the file {@code status}, such as {@code VmRSS}
     * @return the amount in bytes
     * @throws IOException if the process has ended
     */
    public static long memoryBytes(long pid, String field) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid), "status"))) {
            if (line.startsWith(field + ":")) {
                return 1_024 * Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        throw new IOException("The process " + pid + " has no " + field);
    }
}
