/**
 * The files in which a node keeps the cluster's history: events, configuration versions and earlier states.
 * They are derived from the log, and the cluster runs without them.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.journal;

import org.jspecify.annotations.NullMarked;
