/**
 * Keeps the status of each member, and announces that this node joins or leaves. Start at {@code MemberLifecycle}, which has the rules.
 */
@NullMarked
package io.gossip.serf.internal.member;

import org.jspecify.annotations.NullMarked;
