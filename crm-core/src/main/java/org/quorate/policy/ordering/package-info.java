/**
 * Orders actions, and propagates the effects of required and unrunnable actions.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.ordering;

import org.jspecify.annotations.NullMarked;
