/**
 * Converts a situation to the input of {@code policy}: a CIB with the current configuration and a status
 * section.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.decision.cib;

import org.jspecify.annotations.NullMarked;
