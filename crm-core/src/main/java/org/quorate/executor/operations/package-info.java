/**
 * Performs one operation on a resource, by its agent or inside the daemon.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.operations;

import org.jspecify.annotations.NullMarked;
