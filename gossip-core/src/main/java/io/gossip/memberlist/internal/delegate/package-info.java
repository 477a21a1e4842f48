/**
 * Calls the application's delegates, on the event loop or on another thread. Start at {@code DelegateInvoker}, the protocol's view of them.
 */
@NullMarked
package io.gossip.memberlist.internal.delegate;

import org.jspecify.annotations.NullMarked;
