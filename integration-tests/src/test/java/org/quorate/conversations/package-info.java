/** Records what a cluster tells its agents, and holds Quorate to what Pacemaker tells them. */
@NullMarked
package org.quorate.conversations;

import org.jspecify.annotations.NullMarked;
