/**
 * Keeps the nodes of an application's tests out of real clusters, and lets them see other members. Start with
 * {@link io.gossip.spring.boot.test.VirtualMembers}.
 */
@NullMarked
package io.gossip.spring.boot.test;

import org.jspecify.annotations.NullMarked;
