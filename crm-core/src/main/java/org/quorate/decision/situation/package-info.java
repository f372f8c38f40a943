/**
 * The scheduler's view of the state: nodes, resources and failures, with actions in flight counted as done.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.situation;

import org.jspecify.annotations.NullMarked;
