/**
 * Who is calling, what they may send and see, and the record of what they did.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.callers;

import org.jspecify.annotations.NullMarked;
