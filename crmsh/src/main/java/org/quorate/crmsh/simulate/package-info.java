/**
 * The options, input and output of {@code crm simulate}.
 *
 * <p>Kind: edge (it reads files).
 */
@NullMarked
package org.quorate.crmsh.simulate;

import org.jspecify.annotations.NullMarked;
