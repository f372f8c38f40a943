/**
 * Searches every order of steps in small clusters, within given limits. It runs the product's lease rules,
 * node controller, scheduler and state. The log is assumed to be correct, and time advances in a few large
 * steps.
 *
 * <p>Kind: pure, except for the command line.
 */
@NullMarked
package org.quorate.simulation.exhaustive;

import org.jspecify.annotations.NullMarked;
