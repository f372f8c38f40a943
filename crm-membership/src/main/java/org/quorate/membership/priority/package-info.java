/**
 * Gets the processor and the memory in time for what a lease or a deadline waits for.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.membership.priority;

import org.jspecify.annotations.NullMarked;
