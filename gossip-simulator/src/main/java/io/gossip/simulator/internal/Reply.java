package io.gossip.simulator.internal;

/** What becomes of a call from a {@link Pod} to an instance. */
public enum Reply {
    /** It succeeds. */
    ANSWER,
    /** It fails, because no process offers the service at that address. */
    DEAD,
    /** It fails, because the network blocks it or the called process stands still. The instance may be alive or dead. */
    OUT_OF_REACH
}
