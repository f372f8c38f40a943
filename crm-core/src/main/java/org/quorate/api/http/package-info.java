/**
 * Speaks HTTP/1.1 on a connection, and listens for connections.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.http;

import org.jspecify.annotations.NullMarked;
