/** Compares Quorate and Pacemaker on the example {@code mysql-drbd}, in virtual machines with real DRBD. */
@NullMarked
package org.quorate.compare.machines;

import org.jspecify.annotations.NullMarked;
