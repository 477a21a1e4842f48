package io.gossip.transport.netty;

import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes datagrams to the node. After any failure, the socket remains open for the next datagram. */
final class DatagramReceiver extends InboundHandler {

    private static final Logger log = LoggerFactory.getLogger(DatagramReceiver.class);

    private final NettyEventLoop loop;
    private final LogLimiter limiter;
    private final byte[] scratch;
    private Transport.@Nullable Handler handler;
    private @Nullable QuicEndpoint quic;

    /**
     * Creates a receiver that does not deliver anything yet.
     *
     * @param loop the node's loop
     * @param limiter limits the log
     */
    DatagramReceiver(NettyEventLoop loop, LogLimiter limiter) {
        this.loop = loop;
        this.limiter = limiter;
        this.scratch = loop.memory().scratch();
    }

    /** Sets the handler that receives all further datagrams, or null to drop them. */
    void deliverTo(Transport.@Nullable Handler receiver) {
        this.handler = receiver;
    }

    /** Sets the endpoint that receives the QUIC packets of the socket. */
    void shareWith(QuicEndpoint endpoint) {
        this.quic = endpoint;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        loop.inputHandled();
        DatagramPacket packet = (DatagramPacket) message;
        if (quic != null && QuicPackets.isQuic(packet.content())) {
            quic.read(packet);
            return;
        }
        try {
            if (handler != null && QuicPackets.startsHandshake(packet.content())) {
                handler.connectionInsecure(
                        packet.sender(),
                        "a QUIC handshake, but QUIC is off on this node. The sender tries QUIC when TCP is slow or blocked."
                                + " If it does not become a member, open this port for TCP, or turn on quic (gossip.ssl.quic)");
            } else {
                deliver(packet.sender(), packet.content());
            }
        } finally {
            packet.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (quic != null) {
            quic.readComplete();
        }
    }

    /** Passes a packet to the node. */
    void deliver(InetSocketAddress sender, ByteBuf content) {
        Transport.Handler receiver = handler;
        int length = content.readableBytes();
        if (receiver == null || length == 0) {
            return;
        }
        content.readBytes(scratch, 0, length);
        try {
            receiver.packetReceived(sender, ByteBuffer.wrap(scratch, 0, length));
        } catch (Error e) {
            loop.failed(this, e);
        } catch (RuntimeException e) {
            limiter.log(
                    "handler",
                    sender.getAddress(),
                    more -> log.error("Failed to handle a packet from {} ({} more like this)", sender, more, e));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof Error) {
            loop.failed(this, cause);
            return;
        }
        // For example an ICMP "port unreachable", which some systems report for an earlier packet.
        limiter.log("udp", "", more -> log.warn("Failed to receive a packet ({} more like this)", more, cause));
    }
}
