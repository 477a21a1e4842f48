package io.gossip.internal.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The network interfaces and routes of a machine. Each method may block. */
interface Interfaces {

    boolean has(InetAddress ip);

    /** Whether there is more than one address that other machines might reach. */
    boolean hasSeveralAddresses();

    /** The addresses to choose from if there is no route to a seed. */
    List<AdvertiseAddress.Candidate> candidates();

    /**
     * The local address from which packets to the target would be sent; null if there is no route or other machines
     * cannot reach that address.
     */
    @Nullable
    InetAddress sourceFor(InetSocketAddress target);
}
