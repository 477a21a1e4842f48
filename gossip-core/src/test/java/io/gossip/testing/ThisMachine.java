package io.gossip.testing;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.OS;

/** Skips a test whose subject this machine lacks. It finds out by trying, because that depends on its settings. */
public final class ThisMachine {

    private ThisMachine() {}

    /** By default, macOS has no 127.0.0.2, and many containers have no {@code ::1}. */
    public static void assumeAddress(String ip) {
        try {
            new ServerSocket(0, 1, InetAddress.getByName(ip)).close();
        } catch (IOException e) {
            abort("this machine does not have the address " + ip + ": " + e.getMessage());
        }
    }

    /** Creates a link. Windows allows that to administrators and in its developer mode, and Wine only pretends to. */
    public static Path symbolicLink(Path link, Path target) throws IOException {
        try {
            Files.createSymbolicLink(link, target);
        } catch (FileSystemException e) {
            if (!OS.WINDOWS.isCurrentOs()) {
                throw e;
            }
        }
        assumeTrue(Files.isSymbolicLink(link), "this user cannot create symbolic links");
        return link;
    }
}
