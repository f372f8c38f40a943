/**
 * The options of the cluster and of resources, with their types and defaults.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.model.options;

import org.jspecify.annotations.NullMarked;
