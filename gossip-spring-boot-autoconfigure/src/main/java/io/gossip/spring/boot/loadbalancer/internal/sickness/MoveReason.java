package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.util.Locale;

/** Why calls avoid an instance, or leave their zone. */
public enum MoveReason {
    /** It refuses connections, or its process has ended. */
    REFUSING("it refuses connections"),
    /** The cluster suspects its member. */
    SUSPECTED("the cluster suspects it of having failed"),
    /** It says that its health check fails. */
    UNHEALTHY("its health check fails"),
    /** Far more of its calls fail than those of the other instances. */
    FAILING("its calls fail"),
    /** Far more of its calls are late than those of the other instances. */
    SLOW("its calls take much longer than usual"),

    /** The instances that the caller prefers are sick as a whole, so those of the other zones share their calls. */
    ZONE("its instances in this zone fail, hang or are full");

    private final String explanation;

    MoveReason(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }

    /** The name in meters and on the endpoint. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
