/**
 * The targets and settings of checks, and their state over several attempts.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.agent.check;

import org.jspecify.annotations.NullMarked;
