/** Computes configuration changes for shell commands such as {@code set}. Kind: pure. */
@NullMarked
package org.quorate.crmsh.editing;

import org.jspecify.annotations.NullMarked;
