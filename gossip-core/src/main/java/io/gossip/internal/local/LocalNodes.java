package io.gossip.internal.local;

import io.gossip.transport.IpLiteral;
import io.gossip.wire.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes on this machine, whatever their port and user: a directory with one empty file for each node. The file's name contains the
 * address the node listens on.
 *
 * <p>Each process holds locks on its files, which the operating system releases when the process ends. A file without a lock is therefore
 * stale, and the next process that sees it deletes it. If the directory cannot be read or written, nodes are only found on the default
 * ports. Containers that share {@code java.io.tmpdir} but not the network have separate directories in it.
 *
 * <p>Multicast is no alternative: it leaves the machine, and most clouds lack it.
 */
final class LocalNodes {

    private static final Logger log = LoggerFactory.getLogger(LocalNodes.class);

    private static final Path NETWORK_NAMESPACE = Path.of("/proc/self/ns/net");
    private static final String SUFFIX = ".node";
    private static final int SHARED_BY_ALL_USERS = 01777;

    /** More than run on one machine. A limit is needed because every user can write to the directory. */
    private static final int MAX_FILES = 1000;

    /**
     * A node on this machine.
     *
     * @param address the address it listens on
     * @param open whether nodes without seeds may join it; false if its seeds are on other machines
     * @param label hash of its cluster's label
     */
    record Entry(InetSocketAddress address, boolean open, int label) {

        /** The parts are separated by underscores. In IPv6 addresses, dashes replace the colons. */
        private String text() {
            String ip = address.getAddress().getHostAddress().replace(':', '-');
            return ip + "_" + address.getPort() + "_" + (open ? "open" : "closed") + "_" + Integer.toHexString(label);
        }

        private static @Nullable Entry parse(String name) {
            String[] parts = name.split("_", -1);
            if (parts.length < 4) {
                return null;
            }
            String ip = parts[0].replace('-', ':');
            try {
                int port = Integer.parseInt(parts[1]);
                if (!IpLiteral.isWellFormed(ip) || port < 1 || port > Address.MAX_PORT) {
                    return null;
                }
                return new Entry(
                        new InetSocketAddress(InetAddress.getByName(ip), port),
                        parts[2].equals("open"),
                        Integer.parseUnsignedInt(parts[3], 16));
            } catch (IOException | NumberFormatException e) {
                return null;
            }
        }
    }

    private final Path folder;

    /** Part of the names of all files of this process. These files must not be opened again: closing them would release their locks. */
    private final String process;

    /** The directory is created when the first node is added. */
    LocalNodes(Path parent) {
        ProcessHandle self = ProcessHandle.current();
        long started = self.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        this.folder = parent.resolve("gossip-" + network());
        this.process = "_" + self.pid() + "-" + started + "_";
    }

    /** The nodes in the directory for temporary files. */
    static LocalNodes ofThisMachine() {
        return new LocalNodes(Path.of(System.getProperty("java.io.tmpdir")));
    }

    private static String network() {
        try {
            return Files.readSymbolicLink(NETWORK_NAMESPACE).toString().replaceAll("[^0-9]", "");
        } catch (IOException | UnsupportedOperationException e) {
            return "nodes"; // not Linux: there is only one network
        }
    }

    /**
     * Makes a node visible to the others.
     *
     * @return removes it again
     */
    Runnable add(Entry entry) {
        Path file = folder.resolve(entry.text() + process + UUID.randomUUID() + SUFFIX);
        Path unlocked = file.resolveSibling(file.getFileName() + ".new");
        try {
            createFolder();
            FileChannel channel = FileChannel.open(
                    unlocked, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            try {
                // Lock the file before it gets the name that other processes look for.
                FileLock lock = channel.tryLock();
                if (lock == null) {
                    throw new IOException("another process has locked " + unlocked);
                }
                if (Files.getFileAttributeView(unlocked, PosixFileAttributeView.class) != null) {
                    Files.setPosixFilePermissions(unlocked, PosixFilePermissions.fromString("rw-r--r--"));
                }
                Files.move(unlocked, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException | RuntimeException e) {
                remove(unlocked, channel);
                throw e;
            }
            return () -> remove(file, channel);
        } catch (IOException | RuntimeException e) {
            log.debug("Other nodes on this machine can find this one only on the default ports", e);
            return () -> {};
        }
    }

    private void createFolder() throws IOException {
        try {
            Files.createDirectory(folder);
            if (Files.getFileAttributeView(folder, PosixFileAttributeView.class) != null) {
                Files.setAttribute(folder, "unix:mode", SHARED_BY_ALL_USERS);
            }
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                throw e;
            }
        }
    }

    private static void remove(Path file, FileChannel channel) {
        try (channel) {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.debug("Cannot remove {}", file, e);
        }
    }

    /** The nodes that are running, including those of this process. */
    List<Entry> all() {
        List<Entry> entries = new ArrayList<>();
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return entries;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            int count = 0;
            for (Path file : files) {
                Entry entry = Entry.parse(file.getFileName().toString());
                if (entry != null && isRunning(file)) {
                    entries.add(entry);
                }
                if (++count == MAX_FILES) {
                    break;
                }
            }
        } catch (IOException | RuntimeException e) {
            log.debug("Cannot search {} for other nodes", folder, e);
        }
        return entries;
    }

    private boolean isRunning(Path file) {
        if (file.getFileName().toString().contains(process)) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                return true;
            }
        } catch (IOException | OverlappingFileLockException e) {
            return false; // the latter if another node of this process is checking the same file, which is then stale
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.debug("Cannot delete the stale file {}, which belongs to another user", file);
        }
        return false;
    }
}
