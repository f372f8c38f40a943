/** The wizards of {@code crm script}: a few parameters in, a service's configuration out. Kind: pure. */
@NullMarked
package org.quorate.crmsh.wizard;

import org.jspecify.annotations.NullMarked;
