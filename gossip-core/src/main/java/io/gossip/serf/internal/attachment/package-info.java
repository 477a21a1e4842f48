/** Fetches the attachments of members, and passes them on down a tree. Start at {@code AttachmentTracker}. */
@NullMarked
package io.gossip.serf.internal.attachment;

import org.jspecify.annotations.NullMarked;
