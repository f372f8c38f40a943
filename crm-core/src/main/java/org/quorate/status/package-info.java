/**
 * The cluster's status as one value. The daemon makes it, and the shell's pages and commands are views of it.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.status;

import org.jspecify.annotations.NullMarked;
