/**
 * Types shared by the importers.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.crmsh.imported;

import org.jspecify.annotations.NullMarked;
