/**
 * Requests to what is outside the cluster, each with a deadline.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.requests;

import org.jspecify.annotations.NullMarked;
