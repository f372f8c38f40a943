/**
 * The controller of one node: it runs actions, follows the lease, and isolates the node.
 *
 * <p>This package decides when an isolation begins and ends. Its plan and deadlines come from
 * {@code node.isolation}, through {@code IsolationPhase} and {@code GuardEffects}.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.node;

import org.jspecify.annotations.NullMarked;
