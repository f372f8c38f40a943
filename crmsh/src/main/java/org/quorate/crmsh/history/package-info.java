/**
 * The shell's side of the past: times as people type them, undo, incident pages, and report archives.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.history;

import org.jspecify.annotations.NullMarked;
