/**
 * The controller of one node: it runs actions, follows the lease, and isolates the node.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.node;

import org.jspecify.annotations.NullMarked;
