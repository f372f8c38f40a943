/**
 * The rules of isolation: which resources a node releases, by which operations, in which order and by which
 * deadlines, including the guardian's.
 *
 * <p>This package computes values and does not depend on the node controller's state, events or effects.
 * {@code node.HoldUpdates} and {@code node.IsolationPhase} connect it to those.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.node.isolation;

import org.jspecify.annotations.NullMarked;
