/**
 * Runs local agents on request, without a cluster.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.agents;

import org.jspecify.annotations.NullMarked;
