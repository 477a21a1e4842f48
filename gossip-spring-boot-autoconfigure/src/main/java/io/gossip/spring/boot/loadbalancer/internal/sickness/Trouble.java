package io.gossip.spring.boot.loadbalancer.internal.sickness;

/** Why a call is moved away from the instance whose turn it is. The most valuable kind of move comes first. */
public enum Trouble {
    /** The instances that the caller prefers fail or are full, so those of the other zones share their calls. */
    ZONE,
    /** Far more of its calls fail than those of the other instances. */
    FAILING,
    /** It reports that its health check fails. */
    UNHEALTHY,
    /** Far more of its calls are late than those of the other instances. */
    SLOW
}
