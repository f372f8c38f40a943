/**
 * The status as metrics for Prometheus (docs/operate/monitoring.md).
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.metrics;

import org.jspecify.annotations.NullMarked;
