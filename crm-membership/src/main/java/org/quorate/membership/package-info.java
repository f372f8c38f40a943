/**
 * The interfaces and value types of membership, and its rules for leases, node loss and takeover.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.membership;

import org.jspecify.annotations.NullMarked;
