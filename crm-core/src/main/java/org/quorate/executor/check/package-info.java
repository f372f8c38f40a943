/**
 * Performs checks of servers, hosts, processes, files and interfaces.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.check;

import org.jspecify.annotations.NullMarked;
