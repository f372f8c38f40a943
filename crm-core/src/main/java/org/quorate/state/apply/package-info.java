/**
 * Applies one command of the log to the state.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.state.apply;

import org.jspecify.annotations.NullMarked;
