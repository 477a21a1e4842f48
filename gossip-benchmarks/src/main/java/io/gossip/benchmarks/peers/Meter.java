package io.gossip.benchmarks.peers;

import com.sun.management.OperatingSystemMXBean;
import io.gossip.benchmarks.common.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** What this process has used, and what went over the loopback interface of its network namespace. Linux only. */
final class Meter {

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private Meter() {}

    static double cpuSeconds() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9;
    }

    /** Live heap in KiB. */
    static double liveHeap() throws InterruptedException {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        for (int i = 0; i < 3; i++) {
            memory.gc();
            Thread.sleep(200);
        }
        return memory.getHeapMemoryUsage().getUsed() / 1024.0;
    }

    /** Memory of the process in KiB; follows the limit of the heap rather than what is in it. */
    static double residentSet() throws IOException {
        return Processes.memoryBytes(ProcessHandle.current().pid(), "VmRSS") / 1024.0;
    }

    static double loopbackPackets() {
        return loopbackCounter(9);
    }

    static double loopbackBytes() {
        return loopbackCounter(8);
    }

    /** Whether no packets of others pass the network that this process is in. */
    static boolean hasOnlyLoopback() {
        return interfaces().stream()
                .filter(line -> line.contains(":"))
                .allMatch(line -> line.strip().startsWith("lo:"));
    }

    private static double loopbackCounter(int column) {
        for (String line : interfaces()) {
            String text = line.strip();
            if (text.startsWith("lo:")) {
                String[] columns = BLANKS.split(text.substring("lo:".length()).strip(), -1);
                return Double.parseDouble(columns[column]);
            }
        }
        throw new IllegalStateException("There is no loopback interface");
    }

    private static List<String> interfaces() {
        try {
            return Files.readAllLines(Path.of("/proc/self/net/dev"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
