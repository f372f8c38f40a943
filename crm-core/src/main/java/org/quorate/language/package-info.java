/**
 * Parses the crm configure language into CIB edits, and prints configurations in it.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.language;

import org.jspecify.annotations.NullMarked;
