/**
 * The rules of the witness: when a node is reset, and when another may rely on that.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.witness;

import org.jspecify.annotations.NullMarked;
