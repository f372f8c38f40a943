/**
 * The file that {@code crm cluster backup} writes (docs/operate/backup.md).
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.crmsh.backup;

import org.jspecify.annotations.NullMarked;
