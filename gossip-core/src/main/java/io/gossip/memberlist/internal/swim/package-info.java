/**
 * Decides which members are alive, suspect or gone. Start at {@code Membership}, which has the rules of SWIM; messages reach it through
 * {@code MemberMessageRouter}.
 */
@NullMarked
package io.gossip.memberlist.internal.swim;

import org.jspecify.annotations.NullMarked;
