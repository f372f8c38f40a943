/**
 * Which actions of an adopted transition are ready, in flight or done.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.transition;

import org.jspecify.annotations.NullMarked;
