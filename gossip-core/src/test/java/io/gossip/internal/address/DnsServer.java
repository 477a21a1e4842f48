package io.gossip.internal.address;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** A DNS server on loopback for a few SRV and A records. */
final class DnsServer implements AutoCloseable {

    private static final String A = "1 ";
    private static final String SRV = "33 ";

    private final Map<String, List<byte[]>> records = new ConcurrentHashMap<>();
    private final DatagramSocket socket;

    DnsServer(int port) throws IOException {
        socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Thread thread = new Thread(this::serve, "dns-server");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "dns://127.0.0.1:" + socket.getLocalPort();
    }

    void a(String name, String... ips) {
        records.put(A + name, List.of(ips).stream().map(DnsServer::ip).toList());
    }

    void srv(String name, String target, int... ports) {
        records.put(
                SRV + name,
                IntStream.of(ports)
                        .mapToObj(port -> ByteBuffer.allocate(labels(target).length + 6)
                                .putInt(0) // priority and weight
                                .putShort((short) port)
                                .put(labels(target))
                                .array())
                        .toList());
    }

    @Override
    public void close() {
        socket.close();
    }

    private void serve() {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        try {
            while (true) {
                packet.setLength(512);
                socket.receive(packet);
                byte[] answer = answer(packet.getData());
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            }
        } catch (IOException closed) {
            // the end of the test
        }
    }

    /** Repeats the question, and points to its name in each answer. */
    private byte[] answer(byte[] packet) throws IOException {
        ByteBuffer query = ByteBuffer.wrap(packet);
        short id = query.getShort();
        query.position(12);
        StringBuilder name = new StringBuilder();
        for (int length = query.get(); length > 0; length = query.get()) {
            byte[] label = new byte[length];
            query.get(label);
            name.append(name.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.US_ASCII));
        }
        short type = query.getShort();
        List<byte[]> found = records.getOrDefault(type + " " + name, List.of());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (int field : new int[] {id, 0x8580, 1, found.size(), 0, 0}) {
            out.writeShort(field);
        }
        out.write(packet, 12, query.position() + 2 - 12);
        for (byte[] data : found) {
            out.writeShort(0xC00C);
            out.writeShort(type);
            out.writeShort(1);
            out.writeInt(0);
            out.writeShort(data.length);
            out.write(data);
        }
        return bytes.toByteArray();
    }

    private static byte[] ip(String literal) {
        try {
            return InetAddress.getByName(literal).getAddress();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The root is written as an empty name. */
    private static byte[] labels(String name) {
        if (name.isEmpty()) {
            return new byte[1];
        }
        ByteBuffer out = ByteBuffer.allocate(name.length() + 2);
        for (String label : name.split("\\.", -1)) {
            out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return out.array();
    }
}
