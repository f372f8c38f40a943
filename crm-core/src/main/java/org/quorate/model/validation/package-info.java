/**
 * Finds what is wrong with a configuration.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.model.validation;

import org.jspecify.annotations.NullMarked;
