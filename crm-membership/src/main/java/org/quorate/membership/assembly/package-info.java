/**
 * Assembles heartbeats, log and lease rules into a {@link org.quorate.membership.Membership}.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.membership.assembly;

import org.jspecify.annotations.NullMarked;
