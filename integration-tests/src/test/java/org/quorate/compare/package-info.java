/** Runs Quorate and Debian's Pacemaker through the same events, and compares what happens. */
@NullMarked
package org.quorate.compare;

import org.jspecify.annotations.NullMarked;
