/**
 * Tells the other nodes who is connected to this node's addresses, so that the next owner can wake them.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.connections;

import org.jspecify.annotations.NullMarked;
