package io.gossip.benchmarks.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.Version;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.Util;

/** JGroups with its stack {@code tcp.xml}. {@code docs/design/measuring.md} explains the changed settings. */
final class JGroupsPeer implements Peer {

    private static final int FAILURE_DETECTOR_PORT_OFFSET = 10_000;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final int JOIN_TIMEOUT_MILLIS = 10_000;
    private static final int DISCOVERY_REQUESTS = 20;

    JGroupsPeer() {
        System.setProperty("java.net.preferIPv4Stack", "true");
    }

    @Override
    public String name() {
        return "jgroups";
    }

    @Override
    public String version() {
        return Version.printVersion().split(" ", 2)[0];
    }

    @Override
    public Node start(int port, int seed, View view) throws Exception {
        JChannel channel = new JChannel("tcp.xml").name("p" + port);
        configure(channel.getProtocolStack(), port, seed);
        channel.setReceiver(new Listener(view));
        channel.connect("benchmark");
        return new Node() {
            @Override
            public void broadcast(String message) throws Exception {
                channel.send(new BytesMessage(null, message.getBytes(StandardCharsets.UTF_8)));
            }

            @Override
            public void leave() {
                channel.close();
            }

            @Override
            public void stop() throws Exception {
                Util.shutdown(channel);
            }
        };
    }

    private static void configure(ProtocolStack stack, int port, int seed) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        TCP transport = stack.findProtocol(TCP.class);
        transport.setBindAddress(loopback);
        transport.setBindPort(port);
        transport.setPortRange(0);
        transport.setSockConnTimeout(CONNECT_TIMEOUT_MILLIS);
        transport.tcpNodelay(true);
        transport.getDiagnosticsHandler().setEnabled(false);

        FD_SOCK2 failureDetector = stack.findProtocol(FD_SOCK2.class);
        failureDetector.setOffset(FAILURE_DETECTOR_PORT_OFFSET); // by default, it would take the ports of later nodes
        VERIFY_SUSPECT2 verification = stack.findProtocol(VERIFY_SUSPECT2.class);
        verification.setTimeout(JOIN_TIMEOUT_MILLIS);

        // A node that gets no answer within the timeout founds a cluster of its own. The first node is meant to.
        TCPPING discovery = stack.findProtocol(TCPPING.class);
        discovery.setInitialHosts(List.of(new InetSocketAddress(loopback, seed == 0 ? port : seed)));
        discovery.setPortRange(0);
        discovery.numDiscoveryRuns(seed == 0 ? 1 : DISCOVERY_REQUESTS);
        GMS membership = stack.findProtocol(GMS.class);
        membership.setJoinTimeout(seed == 0 ? 1 : JOIN_TIMEOUT_MILLIS);
        membership.printLocalAddress(false);
    }

    /** Reports events, and the differences between lists of members. These do not tell a leave from a failure. */
    private static final class Listener implements Receiver {

        private final View view;
        private Set<Integer> ports = Set.of();

        Listener(View view) {
            this.view = view;
        }

        /** The nodes of one JVM share a cache of names, so each member's name is known. */
        @Override
        public synchronized void viewAccepted(org.jgroups.View list) {
            Set<Integer> now = list.getMembers().stream()
                    .map(member -> Integer.valueOf(member.toString().substring(1)))
                    .collect(Collectors.toSet());
            ports.stream().filter(port -> !now.contains(port)).forEach(port -> view.down(port, true));
            now.forEach(view::up);
            ports = now;
        }

        @Override
        public void receive(Message message) {
            view.saw(new String(message.getArray(), message.getOffset(), message.getLength(), StandardCharsets.UTF_8));
        }
    }
}
