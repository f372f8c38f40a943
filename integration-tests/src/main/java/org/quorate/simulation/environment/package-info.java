/**
 * Time, chance, the network and the ways of agents. They know nothing of a cluster.
 */
@NullMarked
package org.quorate.simulation.environment;

import org.jspecify.annotations.NullMarked;
