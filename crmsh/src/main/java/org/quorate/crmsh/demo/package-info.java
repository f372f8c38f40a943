/**
 * {@code crm demo}: a small local cluster that shows a failover.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.demo;

import org.jspecify.annotations.NullMarked;
