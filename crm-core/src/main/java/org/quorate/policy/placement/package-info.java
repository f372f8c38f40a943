/**
 * Assigns each resource to a node and a role.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.placement;

import org.jspecify.annotations.NullMarked;
