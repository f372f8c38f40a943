/**
 * Reads the cloud's notices, and acts on them.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.notices;

import org.jspecify.annotations.NullMarked;
