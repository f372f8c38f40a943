/**
 * Draws transitions and configurations.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.drawing;

import org.jspecify.annotations.NullMarked;
