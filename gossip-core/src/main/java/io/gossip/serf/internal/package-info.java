/**
 * Describes attachments, which are content that is too large for the tags, for the layers that write and read them. Start at {@code
 * Attachments}. Also describes the reports about calls that the cluster page shows: {@code CallReports}.
 */
@NullMarked
package io.gossip.serf.internal;

import org.jspecify.annotations.NullMarked;
