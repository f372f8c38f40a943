/**
 * What a node releases when it isolates itself: which resources, by which operations, in which order.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.node.isolation;

import org.jspecify.annotations.NullMarked;
