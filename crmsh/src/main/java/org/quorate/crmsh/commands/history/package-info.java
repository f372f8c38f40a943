/**
 * The commands that tell the past, and that pack it into a report.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.history;

import org.jspecify.annotations.NullMarked;
