/**
 * Imports Heartbeat 1's haresources and ha.cf.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.crmsh.heartbeat;

import org.jspecify.annotations.NullMarked;
