/**
 * The commands that stage, import, check and commit a configuration.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.configure;

import org.jspecify.annotations.NullMarked;
