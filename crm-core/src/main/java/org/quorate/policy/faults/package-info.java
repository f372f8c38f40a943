/**
 * Fail counts, and the nodes that must be fenced.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.faults;

import org.jspecify.annotations.NullMarked;
