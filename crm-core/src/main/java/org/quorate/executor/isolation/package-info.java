/**
 * The daemon's side of the guardian and the watchdog: their orders, pauses and kills.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.isolation;

import org.jspecify.annotations.NullMarked;
