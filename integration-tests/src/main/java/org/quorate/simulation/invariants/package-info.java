/**
 * The rules that no run may break, one in each class.
 */
@NullMarked
package org.quorate.simulation.invariants;

import org.jspecify.annotations.NullMarked;
