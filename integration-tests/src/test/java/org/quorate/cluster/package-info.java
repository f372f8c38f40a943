/**
 * Tests of real clusters: daemons in network namespaces, real agents, faults, and a client outside. The tests
 * of a class share one cluster. Each test first repairs the damage that the previous one left.
 */
@NullMarked
package org.quorate.cluster;

import org.jspecify.annotations.NullMarked;
