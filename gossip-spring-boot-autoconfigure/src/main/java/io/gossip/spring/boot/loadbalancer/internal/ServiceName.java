package io.gossip.spring.boot.loadbalancer.internal;

/**
 * Identifies what is known of a called service. Calls by HTTP and by gRPC are judged apart, and so are the calls to a fallback, or a
 * distant instance would pass for a slow one.
 *
 * @param called the name that the application calls, whose settings apply
 * @param fallback whether the instances are those of its fallback
 */
public record ServiceName(String called, boolean grpc, boolean fallback) {

    /** The name in logs and meters. */
    @Override
    public String toString() {
        return called + (grpc ? " (gRPC)" : "") + (fallback ? " (fallback)" : "");
    }
}
