/**
 * The daemon's optional TCP ports, and the certificate of the API's.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.daemon.ports;

import org.jspecify.annotations.NullMarked;
