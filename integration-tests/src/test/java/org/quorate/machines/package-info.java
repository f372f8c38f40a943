/**
 * Tests on two virtual machines (with DRBD, watchdog, systemd and a power switch) and an arbiter. They run
 * the distribution's daemons and the system's agents; the client is outside. {@code ./verify} installs the
 * prerequisites. If one is missing, the tests fail and name it.
 */
@NullMarked
package org.quorate.machines;

import org.jspecify.annotations.NullMarked;
