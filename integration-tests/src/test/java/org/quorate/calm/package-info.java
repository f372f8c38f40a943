/** Tests a cluster on an overloaded machine. Nothing may move or restart, and the leader must not change. */
@NullMarked
package org.quorate.calm;

import org.jspecify.annotations.NullMarked;
