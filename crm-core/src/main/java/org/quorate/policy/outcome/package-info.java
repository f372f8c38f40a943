/**
 * Builds the plan from the working set: the actions with their prerequisites, and the summary with blocked
 * changes.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.outcome;

import org.jspecify.annotations.NullMarked;
