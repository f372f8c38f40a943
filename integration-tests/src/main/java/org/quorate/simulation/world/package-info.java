/**
 * The simulated machines, with their daemons, logs and services, and those who work on them.
 */
@NullMarked
package org.quorate.simulation.world;

import org.jspecify.annotations.NullMarked;
