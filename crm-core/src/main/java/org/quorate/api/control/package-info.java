/**
 * What the API needs of its daemon, and the views that it gets.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.control;

import org.jspecify.annotations.NullMarked;
