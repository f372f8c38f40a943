/**
 * The designated controller: reacts to events with commands for the log.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.dc;

import org.jspecify.annotations.NullMarked;
