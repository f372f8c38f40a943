/**
 * What a caller of the API may see and change (docs/design/access.md).
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.access;

import org.jspecify.annotations.NullMarked;
