package io.gossip.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes, without a buffer, to the log file of the test class that has started last. It drops what comes before the
 * first class. It uses no channel, because an interrupted thread would close that.
 */
final class TestLogFile extends OutputStream {

    private static final int MAX_READ_BYTES = 64 * 1024;

    private final Path directory;
    private Path path;
    private @Nullable RandomAccessFile file;
    private long length;

    TestLogFile(Path directory) {
        this.directory = directory.toAbsolutePath();
        this.path = this.directory;
    }

    /** Continues in an empty file for this class. */
    synchronized void open(String className) {
        try {
            close();
            path = Files.createDirectories(directory).resolve(className + ".log");
            file = new RandomAccessFile(path.toFile(), "rw");
            file.setLength(0);
            length = 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }

    synchronized Path path() {
        return path;
    }

    /** The end of the file. */
    synchronized String tail() {
        byte[] bytes = new byte[(int) Math.min(length, MAX_READ_BYTES)];
        try {
            if (file != null) {
                file.seek(length - bytes.length);
                file.readFully(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new String(bytes, UTF_8);
    }

    void println(String line) {
        byte[] bytes = (line + "\n").getBytes(UTF_8);
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int count) {
        try {
            if (file != null) {
                file.write(bytes, offset, count);
                length += count;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
