/** Orders, with which one member asks others to change their status or weight. Not API. */
@NullMarked
package io.gossip.spring.boot.internal.order;

import org.jspecify.annotations.NullMarked;
