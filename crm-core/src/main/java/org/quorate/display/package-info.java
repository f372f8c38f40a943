/**
 * Text for a terminal: colours, wrapping, and the pages of {@code crm status}. Shell and daemon use it.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.display;

import org.jspecify.annotations.NullMarked;
