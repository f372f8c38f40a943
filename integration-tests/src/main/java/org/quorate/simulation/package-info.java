/**
 * Simulates whole clusters in one thread on virtual time. It runs the product's own rules under injected
 * faults. One seed determines the whole run.
 */
@NullMarked
package org.quorate.simulation;

import org.jspecify.annotations.NullMarked;
