/**
 * What a node does when no majority answers: serve by itself, fence its peer, or go on alone.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.pair;

import org.jspecify.annotations.NullMarked;
