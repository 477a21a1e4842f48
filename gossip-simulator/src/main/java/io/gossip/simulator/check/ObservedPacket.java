package io.gossip.simulator.check;

import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Message;
import java.util.List;

/** A packet that a process sends or reads, the messages that could be read, and the number of parts that could not. */
record ObservedPacket(ObservedNode process, Packet raw, List<Message> messages, int rejected) {

    /** Whether the packet was filled earlier, when the process could not send; the reason for its messages is unknown then. */
    boolean isLate() {
        return !process.life().loop().inEventLoop();
    }
}
