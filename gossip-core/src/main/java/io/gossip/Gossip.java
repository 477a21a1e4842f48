package io.gossip;

import io.gossip.internal.preload.ClassPreloader;

/**
 * Entry point: creates nodes.
 *
 * <pre>{@code
 * try (GossipNode node = Gossip.builder()
 *         .bind("0.0.0.0", 7946)
 *         .seeds("10.0.0.7", "gossip.default.svc:7946")
 *         .tag("service", "billing").tag("port", "8080")
 *         .onEvent(event -> log.info("{}", event))
 *         .start()) {
 *     node.serf().members();
 *     node.catalog().instances("billing");
 * }
 * }</pre>
 */
public final class Gossip {

    private Gossip() {}

    /**
     * Returns a builder for one node. Every setting has a default.
     *
     * @return a new builder
     */
    public static GossipBuilder builder() {
        return new GossipBuilder();
    }

    /**
     * Loads a node's classes in the background. Class loading takes most of the time of the first start in a JVM, so call this as early as
     * possible in a program that does other work before it starts a node. Returns at once, opens no port and sends nothing.
     *
     * <p>A class archive (CDS) shortens the start further. JDK 17 writes one with
     * {@code -XX:ArchiveClassesAtExit=app.jsa}, and reads it with {@code -XX:SharedArchiveFile=app.jsa}. From JDK 19
     * on, add {@code -XX:+AutoCreateSharedArchive} to the second option, and the JVM writes the archive if it is
     * missing.
     */
    public static void preload() {
        ClassPreloader.begin();
    }
}
