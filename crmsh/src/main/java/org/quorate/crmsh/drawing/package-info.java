/**
 * Draws transitions and configurations.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.drawing;

import org.jspecify.annotations.NullMarked;
