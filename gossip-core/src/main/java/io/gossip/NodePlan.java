package io.gossip;

import io.gossip.internal.certificate.CurrentCredentials;
import io.gossip.keyring.KeyringFile;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfEvent;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.TransportFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a node, checked. {@link NodeResources} opens what they need.
 *
 * @param name the node's name, or null to generate one from host name, address and port
 * @param bindAddress the address to listen on; port 0 lets the operating system choose
 * @param portFallback how many of the following ports to try if the port is taken
 * @param advertiseIp the IP address at which other nodes reach this one; null if it is the bound one
 * @param advertisePort the port at which other nodes reach this one; 0 if it is the bound one
 * @param config the other settings; their name and address are placeholders
 * @param keyringFile the file from which the keys were read and to which changes are written, or null
 * @param snapshotFile where the node remembers its cluster, or null
 * @param listeners get all events; see {@link io.gossip.serf.Serf#subscribe}
 * @param metrics receives the membership layer's metrics
 * @param eventExecutor runs user code; null for a thread of the node's own
 * @param eventLoops run the node; null for a thread of the node's own
 * @param credentials the current certificate; null if the node has none
 * @param certifiedNames what the names in certificates mean
 * @param quic whether the node uses QUIC with members that do so, too
 * @param transports bind the address; null for UDP and TCP
 * @param lookup finds the addresses of seeds
 * @param connected whether the node has sockets from the start
 * @param joinLocalNodes whether it joins the other nodes on this machine; false if it has seeds
 * @param leaveOnShutdown whether it is closed when the JVM shuts down
 */
record NodePlan(
        @Nullable String name,
        InetSocketAddress bindAddress,
        int portFallback,
        @Nullable InetAddress advertiseIp,
        int advertisePort,
        SerfConfig config,
        @Nullable KeyringFile keyringFile,
        @Nullable Path snapshotFile,
        List<Consumer<? super SerfEvent>> listeners,
        MemberlistMetrics metrics,
        @Nullable Executor eventExecutor,
        @Nullable NettyEventLoops eventLoops,
        @Nullable CurrentCredentials credentials,
        CertifiedNames certifiedNames,
        boolean quic,
        @Nullable TransportFactory transports,
        AddressLookup lookup,
        boolean connected,
        boolean joinLocalNodes,
        boolean leaveOnShutdown) {

    NodePlan {
        Settings.atLeast("portFallback", portFallback, 0);
        if (advertiseIp != null && advertiseIp.isAnyLocalAddress()) {
            throw new ConfigurationException(
                    "advertise", advertiseIp.getHostAddress(), "the address at which others reach this node");
        }
        if (certifiedNames != CertifiedNames.IGNORED && credentials == null) {
            throw new ConfigurationException("certifiedNames", certifiedNames, "IGNORED without credentials");
        }
        if (quic && credentials == null) {
            throw new ConfigurationException("quic", true, "false without credentials");
        }
        if (transports != null && credentials != null) {
            throw new ConfigurationException("credentials", "set", "absent with a transport of the application's own");
        }
        listeners = List.copyOf(listeners);
    }
}
