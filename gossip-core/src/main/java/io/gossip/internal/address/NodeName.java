package io.gossip.internal.address;

import io.gossip.wire.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates the name of a node that has none: {@code web3-10.0.0.7-7946}, or {@code web3-7946} if its address is 127.0.0.1.
 *
 * <p>Address and port make the name unique in the cluster, and a restarted node gets the same name again. The host name is only there for
 * readers.
 *
 * <p>With a new name at each start, a failed member would stay behind for a day. Host name and port alone collide on
 * cloned machines.
 */
public final class NodeName {

    private static final Path LINUX_HOST_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final int MAX_HOST_LENGTH = 100;

    private NodeName() {}

    public static String of(Address advertised) {
        return of(hostName(), advertised);
    }

    /** Contains only characters that every other member accepts. */
    static String of(String host, Address advertised) {
        String ip = advertised.socketAddress().getAddress().getHostAddress();
        String start = host.substring(0, Math.min(host.length(), MAX_HOST_LENGTH));
        String name = start + (ip.equals("127.0.0.1") ? "" : "-" + ip) + "-" + advertised.port();
        return name.replaceAll("[^A-Za-z0-9.-]", "-");
    }

    /** Prefers sources that need no DNS request. */
    private static String hostName() {
        for (String variable : List.of("HOSTNAME", "COMPUTERNAME")) {
            String name = System.getenv(variable);
            if (name != null && !name.isBlank()) {
                return name.strip();
            }
        }
        String name = linuxHostName();
        if (name != null) {
            return name;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "node";
        }
    }

    private static @Nullable String linuxHostName() {
        try {
            String name =
                    Files.readString(LINUX_HOST_NAME, StandardCharsets.US_ASCII).strip();
            return name.isEmpty() ? null : name;
        } catch (IOException e) {
            return null;
        }
    }
}
