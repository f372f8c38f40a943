/** Tests of rights, metrics, alerts, the page and drills. */
@NullMarked
package org.quorate.watching;

import org.jspecify.annotations.NullMarked;
