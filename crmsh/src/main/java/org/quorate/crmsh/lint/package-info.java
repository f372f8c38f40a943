/**
 * Finds likely mistakes in a valid configuration, and suggests a fix for each.
 *
 * <p>Kind: pure, with a port for the machine's files and interfaces.
 */
@NullMarked
package org.quorate.crmsh.lint;

import org.jspecify.annotations.NullMarked;
