/**
 * What a seed chooses before a run: the set-up and the troubles.
 */
@NullMarked
package org.quorate.simulation.scenario;

import org.jspecify.annotations.NullMarked;
