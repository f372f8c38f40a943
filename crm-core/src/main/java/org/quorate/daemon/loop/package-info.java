/**
 * The threads that run the pure controllers of the node, the DC and a pair, and that perform their effects.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.loop;

import org.jspecify.annotations.NullMarked;
