package io.gossip.transport.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.testing.Hosts;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Packets for hosts that do not exist fill a real socket, because Linux keeps them while it asks for the hosts' hardware addresses. */
@Tag("slow")
@Timeout(180)
class FullSocketIT {

    private static final String HOST = "203.0.113.1";
    private static final int MISSING_HOSTS = 50;
    private static final int MORE_THAN_FIT = 1_000;

    @Test
    void aSocketWithoutSpareRoomStillSendsAndAFullOneKeepsCopies() throws Exception {
        try (Hosts hosts = Hosts.create("a")) {
            hosts.address("a", HOST);
            Process process = hosts.command(
                            "a",
                            List.of(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-cp",
                                    System.getProperty(
                                            "surefire.test.class.path", System.getProperty("java.class.path")),
                                    FullSocketIT.class.getName()))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), US_ASCII);
            assertThat(process.waitFor()).as(output).isZero();
        }
    }

    /** Runs on the host, and fails with an exception. */
    public static void main(String[] none) throws Exception {
        try (NettyEventLoops loops = new NettyEventLoops("full-socket", 1);
                DatagramSocket live = new DatagramSocket(new InetSocketAddress(HOST, 0))) {
            live.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TestNode.TIMEOUT_SECONDS));
            InetSocketAddress to = (InetSocketAddress) live.getLocalSocketAddress();
            TestNode node = new TestNode(loops.next(), new InetSocketAddress(HOST, 0));
            FutureTask<Void> oneStep = new FutureTask<>(() -> {
                for (int i = 0; node.transport.hasSpareRoom(); i++) {
                    assertThat(i).as("packets that found spare room").isLessThan(100_000);
                    sendToMissingHost(node, i);
                }
                // The loop is busy with this task, so a packet that waited in Netty would not arrive.
                node.sendNow(to, TestNode.text("ack"));
                assertThat(receive(live)).isEqualTo("ack");

                for (int i = 0; i < MORE_THAN_FIT; i++) {
                    sendToMissingHost(node, i);
                }
                node.sendNow(to, TestNode.text("first"));
                node.sendNow(to, TestNode.text("second"));
                return null;
            });
            node.loop.execute(oneStep);
            oneStep.get();
            assertThat(List.of(receive(live), receive(live))).containsExactly("first", "second");
        }
    }

    private static void sendToMissingHost(TestNode node, int number) {
        node.sendNow(new InetSocketAddress("203.0.113." + (2 + number % MISSING_HOSTS), 7946), TestNode.text("news"));
    }

    private static String receive(DatagramSocket socket) throws Exception {
        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
        socket.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
    }
}
