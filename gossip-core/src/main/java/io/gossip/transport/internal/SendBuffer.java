package io.gossip.transport.internal;

/**
 * A transport whose packets can pile up in the operating system. Linux keeps a packet for a vanished host on the same subnet for three
 * seconds, while it asks for the host's hardware address. A few hundred such packets fill a socket, which then sends to no host.
 */
public interface SendBuffer {

    /**
     * Whether a packet that can wait should be sent now; must be called on the event loop.
     *
     * @return false if the remaining room should be kept for pings and acks
     */
    boolean hasSpareRoom();
}
