/** Answers what-if questions by letting the scheduler decide on a copy of the state. */
@NullMarked
package org.quorate.decision.rehearsal;

import org.jspecify.annotations.NullMarked;
