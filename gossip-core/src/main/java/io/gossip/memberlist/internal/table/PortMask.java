package io.gossip.memberlist.internal.table;

import io.gossip.wire.Address;
import io.gossip.wire.Message.Alive;

/**
 * Adds the port to messages that contain none: with protocol version 1, all nodes use the same port (protocol
 * reference, section 2.4).
 *
 * @param protocolVersion the version that this node uses
 * @param bindPort the port that this node is bound to
 */
public record PortMask(int protocolVersion, int bindPort) {

    /** The address with a valid port. */
    public Address complete(Address address) {
        return isComplete(address) ? address : Address.of(address.ip(), bindPort);
    }

    /** The alive message with a valid port. */
    public Alive complete(Alive alive) {
        return isComplete(alive.address())
                ? alive
                : new Alive(
                        alive.incarnation(),
                        alive.node(),
                        complete(alive.address()),
                        alive.meta(),
                        alive.versions(),
                        alive.proof());
    }

    private boolean isComplete(Address address) {
        return protocolVersion >= 2 && address.port() != 0;
    }
}
