/** Reads and writes the disks or the object of a witness. */
@NullMarked
package org.quorate.daemon.witness;

import org.jspecify.annotations.NullMarked;
