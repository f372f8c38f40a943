/** Runs our agents and third-party agents as a cluster would. */
@NullMarked
package org.quorate.agents;

import org.jspecify.annotations.NullMarked;
