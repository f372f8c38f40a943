/**
 * Explains known failures of operations: what is wrong, on which node, and which commands fix it.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.agent.diagnosis;

import org.jspecify.annotations.NullMarked;
