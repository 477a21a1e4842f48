package io.gossip.spring.boot;

import io.gossip.GossipBuilder;

/**
 * Changes the node before it starts, for settings that have no property. Declare a bean of this type. Customizers are
 * called in their order, after all properties have been applied.
 *
 * <p>Some parts of the node need no customizer. Beans of the types {@code AddressLookup}, {@code Compressor},
 * {@code TransportFactory} and {@code CodecFactory} replace those parts, and a {@code MemberlistMetrics} bean receives
 * the node's measurements instead of Micrometer. Do not set the metrics in a customizer: if the application uses
 * tracing, the start can then hang.
 */
@FunctionalInterface
public interface GossipBuilderCustomizer {

    /**
     * Changes the node.
     *
     * @param builder the node that is about to start
     */
    void customize(GossipBuilder builder);
}
