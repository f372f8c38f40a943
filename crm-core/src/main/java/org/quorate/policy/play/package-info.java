/**
 * Simulates a plan: records its actions in the CIB as successful, and reads the status again.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.play;

import org.jspecify.annotations.NullMarked;
