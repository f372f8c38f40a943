/**
 * Makes the status from a node's view of the cluster.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.status;

import org.jspecify.annotations.NullMarked;
