/**
 * Reads the status half of a CIB into the working set: what runs where, what failed, and which nodes are
 * online.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.status;

import org.jspecify.annotations.NullMarked;
