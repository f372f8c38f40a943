/**
 * The commands for running resources.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.resource;

import org.jspecify.annotations.NullMarked;
