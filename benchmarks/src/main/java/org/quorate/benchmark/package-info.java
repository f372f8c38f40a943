/**
 * Measures how long decisions take, and compares that with Pacemaker's {@code crm_simulate} if it is
 * installed.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.benchmark;

import org.jspecify.annotations.NullMarked;
