/**
 * From {@code policy}'s plan to the transition that a running cluster may carry out: what is in flight stays,
 * what may not be claimed now is not, and all else is as planned.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.plan;

import org.jspecify.annotations.NullMarked;
