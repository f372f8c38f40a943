/** Checks the dependencies between the shell's packages. */
@NullMarked
package org.quorate.crmsh.house;

import org.jspecify.annotations.NullMarked;
