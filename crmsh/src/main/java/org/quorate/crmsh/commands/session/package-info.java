/**
 * What every command uses: its arguments, its output and the connection to the daemon.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.session;

import org.jspecify.annotations.NullMarked;
