/**
 * Calls of the kernel, and readers of its files and events.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.linux;

import org.jspecify.annotations.NullMarked;
