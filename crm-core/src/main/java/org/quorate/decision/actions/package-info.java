/**
 * The draft actions of a transition, each with its reason.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.actions;

import org.jspecify.annotations.NullMarked;
