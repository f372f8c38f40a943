/**
 * Runs programs on the machines of the cluster.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.hosts;

import org.jspecify.annotations.NullMarked;
