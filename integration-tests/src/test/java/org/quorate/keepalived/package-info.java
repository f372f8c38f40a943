/** Holds an imported keepalived.conf to what keepalived does with it. */
@NullMarked
package org.quorate.keepalived;

import org.jspecify.annotations.NullMarked;
