/**
 * What the packages and modules of this project need from each other. <b>Not API:</b> everything here may change or
 * disappear in any release.
 */
@NullMarked
package io.gossip.internal;

import org.jspecify.annotations.NullMarked;
