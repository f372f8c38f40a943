/**
 * The daemon as a process: its lock, its signals, its restart and its end.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.process;

import org.jspecify.annotations.NullMarked;
