/**
 * Reads and writes plain values, such as numbers, durations and addresses.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.model.text;

import org.jspecify.annotations.NullMarked;
