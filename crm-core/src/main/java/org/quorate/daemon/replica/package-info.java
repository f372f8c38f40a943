/**
 * This node's copy of the cluster state, and the changes of its voters.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.replica;

import org.jspecify.annotations.NullMarked;
