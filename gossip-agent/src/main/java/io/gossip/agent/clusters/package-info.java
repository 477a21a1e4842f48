/**
 * Copies chosen services between independent clusters. {@code ExportServer} serves them, and {@code Importer} offers them
 * to the members on the other side.
 */
@NullMarked
package io.gossip.agent.clusters;

import org.jspecify.annotations.NullMarked;
