/**
 * Emulates the Pacemaker commands that resource agents call. It takes a call and the node's view of the
 * cluster, and returns the output and the changes.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.pacemaker;

import org.jspecify.annotations.NullMarked;
