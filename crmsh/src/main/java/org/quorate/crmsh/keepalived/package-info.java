/**
 * Imports keepalived's configuration files, one per node.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.crmsh.keepalived;

import org.jspecify.annotations.NullMarked;
