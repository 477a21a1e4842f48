/**
 * Optional Micrometer metrics, for applications that have Micrometer on the class path.
 *
 * <p>{@link io.gossip.micrometer.MicrometerMetrics} reports the membership layer's metrics, {@link io.gossip.micrometer.MemberGauges}
 * counts the members. {@code docs/operations.md} lists all meters.
 */
@NullMarked
package io.gossip.micrometer;

import org.jspecify.annotations.NullMarked;
