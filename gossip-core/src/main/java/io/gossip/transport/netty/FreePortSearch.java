package io.gossip.transport.netty;

import io.gossip.transport.BindFailedException;
import java.util.function.IntFunction;

/**
 * Finds a port that is free for both TCP and UDP, although the operating system chooses for only one of them.
 *
 * <p>Its choices come first, because an administrator may have set their range. But Windows hands out TCP ports in
 * order, and Hyper-V reserves UDP ports in blocks of 100, so all choices may fall into one block. The search then
 * crosses the dynamic ports of RFC 6335 in large steps.
 */
final class FreePortSearch {

    private static final int SYSTEM_CHOICES = 10;
    private static final int FIRST_DYNAMIC_PORT = 49_152;
    private static final int DYNAMIC_PORTS = 16_384;
    private static final int STEPS = 32;

    private FreePortSearch() {}

    /**
     * Tries ports until one can be bound.
     *
     * @param bind binds both protocols to a port; given 0, to the port that the system chooses for TCP
     * @throws BindFailedException the last failure, if no port was found
     */
    static <T> T bind(IntFunction<T> bind) {
        int port = 0;
        for (int attempt = 1; ; attempt++) {
            try {
                return bind.apply(port);
            } catch (BindFailedException e) {
                int failed = e.address().getPort();
                // If the system could not choose at all, the address is wrong.
                if (failed == 0 || attempt == SYSTEM_CHOICES + STEPS) {
                    throw e;
                }
                if (attempt >= SYSTEM_CHOICES) {
                    port = FIRST_DYNAMIC_PORT + ((failed + (DYNAMIC_PORTS / STEPS)) % DYNAMIC_PORTS);
                }
            }
        }
    }
}
