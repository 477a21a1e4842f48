package io.gossip.internal.address;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the name of this machine without a name server. {@code InetAddress.getLocalHost()} has the same name, but
 * first looks up its address, which takes 10 s on some Macs.
 */
final class HostName {

    private HostName() {}

    /** Windows has a variable, Linux a file, and macOS only a program. */
    static String find() {
        return find(System.getenv(), Path.of("/proc/sys/kernel/hostname"), "/bin/hostname");
    }

    static String find(Map<String, String> variables, Path file, String... command) {
        return Stream.<Supplier<String>>of(
                        () -> variables.getOrDefault("HOSTNAME", ""),
                        () -> variables.getOrDefault("COMPUTERNAME", ""),
                        () -> contentOf(file),
                        () -> outputOf(command))
                .map(source -> source.get().strip())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("node");
    }

    private static String contentOf(Path file) {
        try {
            return Files.readString(file, US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    /** Has no timeout: the program makes one system call, and a busy machine must not change a node's name. */
    private static String outputOf(String... command) {
        ProcessBuilder program = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream output = program.start().getInputStream()) {
            return new String(output.readAllBytes(), UTF_8);
        } catch (IOException | SecurityException e) {
            return "";
        }
    }
}
