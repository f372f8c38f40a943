/** Common set-ups of two machines under keepalived and Heartbeat, imported and put to their own test. */
@NullMarked
package org.quorate.recipes;

import org.jspecify.annotations.NullMarked;
