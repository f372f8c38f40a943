/**
 * A transition and its actions.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.state.work;

import org.jspecify.annotations.NullMarked;
