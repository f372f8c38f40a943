/**
 * What this cluster does: takes the cluster state and the time, and returns the transition to run, with
 * reasons.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision;

import org.jspecify.annotations.NullMarked;
