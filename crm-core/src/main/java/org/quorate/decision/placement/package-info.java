/**
 * Where {@code policy} assigned each resource and why, and which resources are left alone.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.placement;

import org.jspecify.annotations.NullMarked;
