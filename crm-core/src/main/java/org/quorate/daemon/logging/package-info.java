/**
 * The daemon's log file, and what it tells of the cluster.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.logging;

import org.jspecify.annotations.NullMarked;
