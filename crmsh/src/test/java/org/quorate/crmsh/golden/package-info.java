/** Small, readable cluster descriptions with their expected {@code crm simulate} output. */
@NullMarked
package org.quorate.crmsh.golden;

import org.jspecify.annotations.NullMarked;
