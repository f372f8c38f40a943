/** Records which planted bugs and fault scenarios a test run covered, for {@code bin/found}. */
@NullMarked
package org.quorate.inventory;

import org.jspecify.annotations.NullMarked;
