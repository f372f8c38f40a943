/**
 * Tests an agent through the life cycle of a resource, and reports its mistakes.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.agent.trial;

import org.jspecify.annotations.NullMarked;
