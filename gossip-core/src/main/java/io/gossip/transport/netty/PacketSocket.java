package io.gossip.transport.netty;

import io.netty.channel.ChannelException;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.jspecify.annotations.Nullable;

/**
 * A UDP socket that tells whether its send buffer is filling up.
 *
 * <p>Java cannot read how full the buffer is. But Linux reports a UDP socket as writable while less than half of the buffer is used, and
 * accepts packets until all of it is. Netty asks only after a packet was refused, so this class has a selector of its own.
 */
final class PacketSocket {

    /** Asking Linux takes almost as long as sending a packet, and the other half of the buffer holds many more. */
    private static final int PACKETS_PER_CHECK = 8;

    final NioDatagramChannel channel;

    private final DatagramChannel socket;
    private @Nullable Selector selector;
    private int packetsSinceCheck;

    PacketSocket() {
        try {
            socket = DatagramChannel.open();
        } catch (IOException e) {
            throw new ChannelException("Failed to open a socket", e);
        }
        channel = new NioDatagramChannel(socket);
    }

    /** Whether the operating system asks for more packets, and none waits in Netty. Must be called on the loop, and does not block. */
    boolean hasSpareRoom() {
        if (!channel.isOpen()) {
            return true; // sending reports it
        }
        if (channel.bytesBeforeUnwritable() < channel.config().getWriteBufferHighWaterMark()) {
            return false;
        }
        try {
            if (packetsSinceCheck == 0 && !isWritable()) {
                return false;
            }
            packetsSinceCheck = (packetsSinceCheck + 1) % PACKETS_PER_CHECK;
            return true;
        } catch (IOException noFileDescriptors) {
            return true; // the packets matter more than the room
        }
    }

    /** The socket does not stay registered, or it would keep its address when another thread closes it because the loop hangs. */
    private boolean isWritable() throws IOException {
        if (selector == null) {
            Selector opened = Selector.open();
            channel.closeFuture().addListener(closed -> opened.close());
            selector = opened;
        }
        SelectionKey key = socket.register(selector, SelectionKey.OP_WRITE);
        boolean writable = selector.selectNow(ready -> {}) > 0;
        key.cancel();
        selector.selectNow();
        return writable;
    }
}
