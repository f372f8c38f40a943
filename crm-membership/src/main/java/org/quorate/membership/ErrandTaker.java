package org.quorate.membership;

import java.util.concurrent.CompletableFuture;

/** Does what another voter asks of this node outside the log. Thread-safe, and does not block. */
@FunctionalInterface
public interface ErrandTaker {

    ErrandTaker NOBODY = _ -> CompletableFuture
            .failedFuture(new IllegalStateException("it is still starting"));

    CompletableFuture<byte[]> take(byte[] errand);
}
