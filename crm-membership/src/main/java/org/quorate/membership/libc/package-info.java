/**
 * Calls of the C library, for the heartbeats and the executor.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.membership.libc;

import org.jspecify.annotations.NullMarked;
