/**
 * Hands events to the alert agents (docs/operate/monitoring.md).
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.alerts;

import org.jspecify.annotations.NullMarked;
