/**
 * Finds what makes a valid configuration dangerous for this cluster.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.hazards;

import org.jspecify.annotations.NullMarked;
