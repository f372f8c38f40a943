/**
 * Generates clusters of any size, to measure how decision time scales.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.scale;

import org.jspecify.annotations.NullMarked;
