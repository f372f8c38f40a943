/** Other people's programs on a running cluster. */
@NullMarked
package org.quorate.clients;

import org.jspecify.annotations.NullMarked;
