/**
 * Records what each resource has on this machine: processes, addresses and state in the kernel.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.tracking;

import org.jspecify.annotations.NullMarked;
