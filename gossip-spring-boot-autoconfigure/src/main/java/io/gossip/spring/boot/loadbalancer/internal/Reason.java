package io.gossip.spring.boot.loadbalancer.internal;

import java.util.Locale;

/** Why calls avoid an instance. */
public enum Reason {
    /** It refuses connections, or its process has ended. */
    REFUSING("it refuses connections"),
    /** The cluster suspects its member. */
    SUSPECTED("the cluster suspects it of having failed"),
    /** It says that its health check fails. */
    UNHEALTHY("its health check fails"),
    /** Its calls end in server errors, timeouts or broken connections. */
    FAILING("its calls fail"),
    /** Its calls stay open much longer than is usual for the service. */
    SLOW("its calls take much longer than usual");

    private final String explanation;

    Reason(String explanation) {
        this.explanation = explanation;
    }

    String explanation() {
        return explanation;
    }

    /** The name in meters and on the endpoint. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
