/**
 * Rotates keys, and seals secrets with them.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.keys;

import org.jspecify.annotations.NullMarked;
