/** Changes of a configuration that shell commands compute, such as {@code set}. Kind: pure. */
@NullMarked
package org.quorate.crmsh.editing;

import org.jspecify.annotations.NullMarked;
