/**
 * The lab in which {@code crm demo} and the real-cluster tests run. Its nodes are network namespaces on a
 * bridge. Each can be killed, paused and cut off.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.lab;

import org.jspecify.annotations.NullMarked;
