/**
 * The CIB as an immutable element tree with Pacemaker's structure (configuration and status), and the
 * conversion of a {@code model.Configuration} into it.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.cib;

import org.jspecify.annotations.NullMarked;
