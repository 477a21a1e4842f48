/**
 * Finds the sick instances of a service from the results of one caller's calls, and lets calls avoid them for as long
 * as that loses no more calls than round robin. Start with {@code OutlierDetector}.
 *
 * <p>Knows nothing of Spring or gRPC, and has no clock or thread. Not API: these types can change in any release.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer.internal.sickness;

import org.jspecify.annotations.NullMarked;
