/** Holds what a node knows about each member, and checks whether news about a member can be true. Start at {@code MemberTable}. */
@NullMarked
package io.gossip.memberlist.internal.table;

import org.jspecify.annotations.NullMarked;
