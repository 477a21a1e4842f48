package io.gossip.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;

/** Ports for the nodes of one test, so that they meet neither other tests nor a real cluster on the machine. */
public final class FreePorts {

    private static final int RANGE = 10;
    private static final int FIRST = 15_000;
    private static final int RANGES_OF_A_FORK = 150;

    /** Tests run in several processes at once; each has its own range of ports. */
    private static final int FORK = Integer.getInteger("gossip.test.fork", 0);

    private FreePorts() {}

    /** The first of ten consecutive free ports, outside the range of ephemeral ports. */
    public static int first() {
        for (int tries = 0; tries < 100; tries++) {
            int range = FORK * RANGES_OF_A_FORK + ThreadLocalRandom.current().nextInt(RANGES_OF_A_FORK);
            int first = FIRST + range * RANGE;
            if (allFree(first)) {
                return first;
            }
        }
        throw new IllegalStateException("no ten free ports in a row");
    }

    private static boolean allFree(int first) {
        for (int port = first; port < first + RANGE; port++) {
            if (!isFree(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Checks a port by connecting to it. Binding it, even briefly, could block it for longer: a process that another
     * thread starts at that moment inherits the socket until it executes its own program.
     */
    private static boolean isFree(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address);
            return false;
        } catch (IOException refused) {
            return true;
        }
    }
}
