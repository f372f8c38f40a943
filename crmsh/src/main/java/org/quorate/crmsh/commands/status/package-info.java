/**
 * The pages and lines of {@code crm status}. They print a status, and fetch nothing.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.crmsh.commands.status;

import org.jspecify.annotations.NullMarked;
