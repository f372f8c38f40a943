package org.quorate.membership;

import java.util.concurrent.CompletionStage;

/** Does what another voter asks of this node outside the log. Thread-safe, and does not block. */
@FunctionalInterface
public interface RemoteCommandHandler {

    /** The caller gets the exception's message as a refusal. */
    RemoteCommandHandler NOBODY = _ -> {
        throw new IllegalStateException("it is still starting");
    };

    CompletionStage<byte[]> take(byte[] command);
}
