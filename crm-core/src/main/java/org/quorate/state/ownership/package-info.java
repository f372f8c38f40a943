/**
 * Who may own a resource and on which terms, as nodes come and go.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.state.ownership;

import org.jspecify.annotations.NullMarked;
