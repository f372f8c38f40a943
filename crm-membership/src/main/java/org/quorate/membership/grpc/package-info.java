/**
 * As much of gRPC over HTTP/2 (RFC 9113) as voters use. docs/design/transport.md says why it is no library.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.membership.grpc;

import org.jspecify.annotations.NullMarked;
