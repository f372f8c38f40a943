/**
 * The keys of a running cluster: who holds which, how they change, and what they prove. See
 * docs/design/keys.md.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.membership.keys;

import org.jspecify.annotations.NullMarked;
