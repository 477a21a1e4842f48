package io.gossip.applications.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The server's end of a connection that speaks HTTP/1.1. It has no buffer, so it reads no byte before it is told to. */
final class Connection {

    private final InputStream in;
    private final OutputStream out;

    Connection(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        out = socket.getOutputStream();
    }

    String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Reads the rest of the request that began with this line. */
    Request readRequest(String line) throws IOException {
        Map<String, List<String>> headers = new TreeMap<>();
        for (String header = readLine(); !header.isEmpty(); header = readLine()) {
            String[] parts = header.split(":", 2);
            headers.computeIfAbsent(parts[0].toLowerCase(Locale.ROOT), name -> new ArrayList<>())
                    .add(parts[1].strip());
        }
        int length = Integer.parseInt(
                headers.getOrDefault("content-length", List.of("0")).get(0));
        return new Request(line, headers, headers.containsKey("transfer-encoding") ? readChunks() : read(length));
    }

    void respond(int status, String body, String... headers) throws IOException {
        StringBuilder response = new StringBuilder("HTTP/1.1 " + status + " Status\r\n");
        for (String header : headers) {
            response.append(header).append("\r\n");
        }
        write(response + "Content-Type: text/plain\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    void write(String bytes) throws IOException {
        out.write(bytes.getBytes(ISO_8859_1));
    }

    private String readChunks() throws IOException {
        StringBuilder body = new StringBuilder();
        int length;
        do {
            length = Integer.parseInt(readLine(), 16);
            body.append(read(length));
            readLine();
        } while (length > 0);
        return body.toString();
    }

    private String read(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return new String(bytes, ISO_8859_1);
    }
}
