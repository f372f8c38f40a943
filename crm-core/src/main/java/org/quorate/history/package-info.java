/**
 * Derives events from log entries and groups them into incidents.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.history;

import org.jspecify.annotations.NullMarked;
