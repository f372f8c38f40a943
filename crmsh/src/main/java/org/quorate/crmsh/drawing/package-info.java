/**
 * Draws transitions and configurations. No other package uses the Eclipse Layout Kernel.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.drawing;

import org.jspecify.annotations.NullMarked;
