package io.gossip.spring.boot.loadbalancer.internal;

/** How a call has ended, as far as the health of its instance is concerned. */
public enum Outcome {
    /** With any answer but a server error. */
    ANSWERED,
    /** With a server error, a timeout or a broken connection. */
    FAILED,
    /** In a way that says nothing about the health of the instance. */
    UNRELATED
}
