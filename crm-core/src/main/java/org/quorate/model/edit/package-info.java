/**
 * Changes of a configuration.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.model.edit;

import org.jspecify.annotations.NullMarked;
