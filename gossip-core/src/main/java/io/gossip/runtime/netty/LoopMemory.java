package io.gossip.runtime.netty;

import io.gossip.internal.Internal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/**
 * The receive buffers of all nodes on one thread. What was read from a socket is handled before the next read, so all
 * sockets of the thread can use the same memory.
 */
@Internal
public final class LoopMemory {

    /** More than the size of any datagram. */
    public static final int MAX_DATAGRAM_BYTES = 65_536;

    private static final int BLOCK_BYTES = 2 * MAX_DATAGRAM_BYTES;

    /** Released by the garbage collector: it lives as long as the loop, and no owner has to release it. */
    private final ByteBuf block = Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(BLOCK_BYTES));

    private final byte[] scratch = new byte[MAX_DATAGRAM_BYTES];

    /** Creates the memory for one thread. */
    public LoopMemory() {}

    /**
     * The buffer into which sockets are read; must only be used on the loop's thread.
     *
     * @return 128 KiB outside the heap, never released
     */
    public ByteBuf block() {
        return block;
    }

    /**
     * The buffer for data that is being handled; must only be used on the loop's thread.
     *
     * @return always the same 64 KiB
     */
    public byte[] scratch() {
        return scratch;
    }
}
