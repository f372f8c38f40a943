/**
 * The commands for the cluster and its nodes: set-up, status, voters, keys and backups.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.commands.cluster;

import org.jspecify.annotations.NullMarked;
