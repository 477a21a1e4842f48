package io.gossip.transport.netty;

import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.BindFailedException;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * A listening TCP socket and a UDP socket on the same port; neither reads until it is told to.
 *
 * @param tcp the listening socket
 * @param packets the socket for sending and receiving packets
 * @param address the requested address with the actual port
 */
record BoundSockets(Channel tcp, PacketSocket packets, InetSocketAddress address) {

    private static final int MIN_BUFFER_BYTES = 65_536;
    private static final int SEND_BUFFER_BYTES = 256 * 1024;

    /**
     * The handlers of the sockets and their limits.
     *
     * @param loop the node's loop; accepted streams are registered with it as well
     * @param config the limits
     * @param limit limits the number of accepted streams
     * @param acceptor handles the accepted streams within the limits
     * @param packets receives packets
     */
    record Plan(
            NettyEventLoop loop,
            NettyTransportConfig config,
            ChannelHandler limit,
            ChannelHandler acceptor,
            ChannelHandler packets) {}

    /**
     * Binds both sockets, TCP first, as Go's memberlist does; blocks until done.
     *
     * @param wanted the address; with port 0, any port that is free for both protocols
     * @param plan the handlers
     * @return both sockets
     * @throws BindFailedException if one of the two cannot be bound
     */
    static BoundSockets bind(InetSocketAddress wanted, Plan plan) {
        return wanted.getPort() == 0
                ? FreePortSearch.bind(
                        port -> bindBoth(port == 0 ? wanted : new InetSocketAddress(wanted.getAddress(), port), plan))
                : bindBoth(wanted, plan);
    }

    private static BoundSockets bindBoth(InetSocketAddress wanted, Plan plan) {
        Channel tcp = bind(tcp(plan), plan, wanted, "TCP");
        InetSocketAddress found =
                new InetSocketAddress(wanted.getAddress(), ((InetSocketAddress) tcp.localAddress()).getPort());
        try {
            PacketSocket udp = udp(plan);
            bind(udp.channel, plan, found, "UDP");
            return new BoundSockets(tcp, udp, found);
        } catch (BindFailedException e) {
            tcp.close().awaitUninterruptibly();
            throw e;
        }
    }

    Channel udp() {
        return packets.channel;
    }

    private static Channel tcp(Plan plan) {
        Channel channel = new NioServerSocketChannel();
        channel.config().setAutoRead(false);
        channel.pipeline().addLast(plan.limit, plan.acceptor);
        return channel;
    }

    private static PacketSocket udp(Plan plan) {
        int unsent = NettyTransport.MAX_UNSENT_PACKET_BYTES;
        PacketSocket socket = new PacketSocket();
        DatagramChannel channel = socket.channel;
        channel.config().setAllocator(UnpooledByteBufAllocator.DEFAULT);
        channel.config().setRecvByteBufAllocator(new DatagramBatch(plan.loop.memory()));
        growBuffers(channel, plan.config.receiveBufferBytes());
        channel.config().setAutoRead(false);
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(unsent / 2, unsent));
        channel.pipeline().addLast(plan.packets);
        return socket;
    }

    /** Requests smaller buffers until the operating system accepts. Linux never refuses, but may provide less. */
    private static void growBuffers(DatagramChannel channel, int receiveBytes) {
        for (int bytes = receiveBytes; bytes >= MIN_BUFFER_BYTES; bytes /= 2) {
            try {
                channel.config().setReceiveBufferSize(bytes);
                break;
            } catch (ChannelException e) {
                // too large; try half the size
            }
        }
        // On some systems, datagrams cannot be larger than the send buffer, which may only have 9 KiB.
        if (channel.config().getSendBufferSize() < SEND_BUFFER_BYTES) {
            try {
                channel.config().setSendBufferSize(SEND_BUFFER_BYTES);
            } catch (ChannelException e) {
                // large packets will fail, each with its own message
            }
        }
    }

    private static Channel bind(Channel channel, Plan plan, InetSocketAddress address, String protocol) {
        ChannelFuture registered = plan.loop.nettyLoop().register(channel).awaitUninterruptibly();
        if (!registered.isSuccess()) {
            throw new BindFailedException(address, protocol, registered.cause());
        }
        ChannelFuture bound = channel.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            channel.close().awaitUninterruptibly();
            boolean otherPortHelps = address.getPort() != 0
                    && canBindAnyPort(
                            protocol.equals("TCP") ? new NioServerSocketChannel() : new NioDatagramChannel(),
                            plan,
                            address.getAddress());
            throw new BindFailedException(address, protocol, bound.cause(), otherPortHelps);
        }
        return channel;
    }

    private static boolean canBindAnyPort(Channel channel, Plan plan, InetAddress address) {
        try {
            return plan.loop
                            .nettyLoop()
                            .register(channel)
                            .awaitUninterruptibly()
                            .isSuccess()
                    && channel.bind(new InetSocketAddress(address, 0))
                            .awaitUninterruptibly()
                            .isSuccess();
        } finally {
            channel.close().awaitUninterruptibly();
        }
    }
}
