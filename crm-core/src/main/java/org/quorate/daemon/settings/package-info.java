/**
 * Reads and updates the settings of a node.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.settings;

import org.jspecify.annotations.NullMarked;
