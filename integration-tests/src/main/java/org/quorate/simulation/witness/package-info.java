/** The exhaustive search of the witness (docs/design/simulation.md). */
@NullMarked
package org.quorate.simulation.witness;

import org.jspecify.annotations.NullMarked;
