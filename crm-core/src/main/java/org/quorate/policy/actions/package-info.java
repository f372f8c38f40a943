/**
 * Creates the actions that take each resource from its current to its assigned node and role.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.actions;

import org.jspecify.annotations.NullMarked;
