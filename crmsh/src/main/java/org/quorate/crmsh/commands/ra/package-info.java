/**
 * The commands that describe and test agents.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.ra;

import org.jspecify.annotations.NullMarked;
