/**
 * Runs fence agents.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.fencing;

import org.jspecify.annotations.NullMarked;
