/**
 * The shell's history features: time parsing, undo, incident pages, and report archives.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.history;

import org.jspecify.annotations.NullMarked;
