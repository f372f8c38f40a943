/**
 * What a node does when its cloud announces a freeze or a reboot of its machine.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.notice;

import org.jspecify.annotations.NullMarked;
