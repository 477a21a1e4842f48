/**
 * What an application knows of the instances that it calls, and which of them it prefers. Not API: these types can
 * change in any release.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer.internal;

import org.jspecify.annotations.NullMarked;
