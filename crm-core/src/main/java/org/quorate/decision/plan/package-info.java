/**
 * Turns the plan of {@code policy} into a transition that the live cluster can safely execute. Actions in
 * flight are kept, denied claims are held back, and the rest is as planned.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.plan;

import org.jspecify.annotations.NullMarked;
