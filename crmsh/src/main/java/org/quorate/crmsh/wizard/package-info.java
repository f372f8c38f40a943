/**
 * The wizards of {@code crm script}, which generate a service's configuration from a few parameters. Kind:
 * pure.
 */
@NullMarked
package org.quorate.crmsh.wizard;

import org.jspecify.annotations.NullMarked;
