/**
 * Joining with a token: the desk on the node that has the CA, and the new machine's side
 * (docs/operate/security.md).
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.enrolment;

import org.jspecify.annotations.NullMarked;
