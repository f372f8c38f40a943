/**
 * What Pacemaker would do: takes a CIB and the time, and returns a plan of actions with reasons.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy;

import org.jspecify.annotations.NullMarked;
