/**
 * The prerequisites and numbers of actions.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.ordering;

import org.jspecify.annotations.NullMarked;
