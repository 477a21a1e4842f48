/** Checks a node's own certificate, its renewals, and the names in those of others. <b>Not API.</b> */
@NullMarked
package io.gossip.internal.certificate;

import org.jspecify.annotations.NullMarked;
