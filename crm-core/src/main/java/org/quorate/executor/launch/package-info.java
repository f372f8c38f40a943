/**
 * Finds an agent, and runs it as a process by the convention of its class.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.launch;

import org.jspecify.annotations.NullMarked;
