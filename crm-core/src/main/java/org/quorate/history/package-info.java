/**
 * What happened in the cluster: the events that each log entry means, and the incidents that they form.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.history;

import org.jspecify.annotations.NullMarked;
