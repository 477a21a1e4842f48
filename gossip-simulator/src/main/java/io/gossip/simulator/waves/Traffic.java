package io.gossip.simulator.waves;

import io.gossip.simulator.SimulationListener;
import io.gossip.virtual.VirtualNetwork.Packet;

/** What all nodes send, without compression and without the headers of UDP and TCP. */
final class Traffic implements SimulationListener {

    long packets;

    /** In packets and over streams. */
    long bytes;

    /** The bytes of the longest message over a stream, which is the state of a node. */
    int longestState;

    @Override
    public void packetSent(Packet packet) {
        packets++;
        bytes += packet.bytes().length;
    }

    @Override
    public void streamSent(Packet piece) {
        bytes += piece.bytes().length;
        longestState = Math.max(longestState, piece.bytes().length);
    }
}
