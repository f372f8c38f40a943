/**
 * {@code crm survive} and {@code crm drill} (docs/operate/rehearsing.md).
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.rehearsal;

import org.jspecify.annotations.NullMarked;
