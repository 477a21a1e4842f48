package io.gossip.transport.netty;

import static io.gossip.runtime.Settings.FOREVER;
import static io.gossip.runtime.Settings.atLeast;
import static io.gossip.runtime.Settings.positive;

import io.gossip.runtime.ConfigurationException;
import java.time.Duration;

/**
 * Limits of a {@link NettyTransport} for the resources that a peer, or an attacker, can use. {@code Gossip.builder()}
 * takes the limits for streams from the settings of the membership layer.
 *
 * @param maxInboundConnections how many accepted streams may be open at the same time; further ones are closed
 *     immediately. A push/pull takes milliseconds, so even large clusters rarely have more than a few
 * @param maxInboundConnectionsPerPeer the same limit for each IP address. Nodes behind one address, for example behind
 *     a NAT gateway or in a test on one machine, share it
 * @param inboundDeadline how long an accepted stream may be open in total, whatever happens. A last resort above the
 *     protocol's own deadlines: by default twice its TCP timeout, once for the request and once for the answer.
 *     Like the two limits above, it does not apply to the idle streams that a node holds for its callers
 * @param closeTimeout how long a closed stream may take to send what is queued before it is aborted
 * @param writeBufferBytes how many unsent bytes one stream may have before it is aborted; must be sufficient for the
 *     largest message
 * @param receiveBufferBytes size of the UDP receive buffer that is requested from the operating system, which may
 *     provide less (on Linux no more than {@code net.core.rmem_max}). It has to hold everything that arrives during a
 *     pause, which would otherwise look like packet loss
 */
public record NettyTransportConfig(
        int maxInboundConnections,
        int maxInboundConnectionsPerPeer,
        Duration inboundDeadline,
        Duration closeTimeout,
        int writeBufferBytes,
        int receiveBufferBytes) {

    private static final int MIN_BUFFER_BYTES = 65_536;

    /**
     * Checks the limits.
     *
     * @param maxInboundConnections at least 1
     * @param maxInboundConnectionsPerPeer at least 1
     * @param inboundDeadline longer than zero
     * @param closeTimeout longer than zero
     * @param writeBufferBytes at least 65,536
     * @param receiveBufferBytes at least 65,536
     * @throws ConfigurationException for the first invalid value; names the value and what is allowed
     */
    public NettyTransportConfig {
        atLeast("maxInboundConnections", maxInboundConnections, 1);
        atLeast("maxInboundConnectionsPerPeer", maxInboundConnectionsPerPeer, 1);
        positive("inboundDeadline", inboundDeadline, FOREVER);
        positive("closeTimeout", closeTimeout, FOREVER);
        atLeast("writeBufferBytes", writeBufferBytes, MIN_BUFFER_BYTES);
        atLeast("receiveBufferBytes", receiveBufferBytes, MIN_BUFFER_BYTES);
    }

    /**
     * Limits that are suitable for nearly every cluster: 1,024 inbound streams, 256 per IP address, 20 s each; 10 s to
     * close; 64 MiB unsent per stream; a receive buffer of 2 MiB.
     *
     * @return the defaults
     */
    public static NettyTransportConfig defaults() {
        return new NettyTransportConfig(
                1_024, 256, Duration.ofSeconds(20), Duration.ofSeconds(10), 64 * 1024 * 1024, 2 * 1024 * 1024);
    }

    /**
     * Returns a copy with other limits for accepted streams.
     *
     * @param overall see {@link #maxInboundConnections}
     * @param perPeer see {@link #maxInboundConnectionsPerPeer}
     * @return the copy
     */
    public NettyTransportConfig withInboundConnections(int overall, int perPeer) {
        return new NettyTransportConfig(
                overall, perPeer, inboundDeadline, closeTimeout, writeBufferBytes, receiveBufferBytes);
    }

    /**
     * Returns a copy with other time limits for streams.
     *
     * @param inbound see {@link #inboundDeadline}
     * @param close see {@link #closeTimeout}
     * @return the copy
     */
    public NettyTransportConfig withDeadlines(Duration inbound, Duration close) {
        return new NettyTransportConfig(
                maxInboundConnections,
                maxInboundConnectionsPerPeer,
                inbound,
                close,
                writeBufferBytes,
                receiveBufferBytes);
    }

    /**
     * Returns a copy with other buffers.
     *
     * @param write see {@link #writeBufferBytes}
     * @param receive see {@link #receiveBufferBytes}
     * @return the copy
     */
    public NettyTransportConfig withBuffers(int write, int receive) {
        return new NettyTransportConfig(
                maxInboundConnections, maxInboundConnectionsPerPeer, inboundDeadline, closeTimeout, write, receive);
    }
}
