/** Tests the dependencies between the packages of crm-core. */
@NullMarked
package org.quorate.house;

import org.jspecify.annotations.NullMarked;
