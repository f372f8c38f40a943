package org.quorate.api;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Lets new machines join with a token. */
@FunctionalInterface
public interface Invitations {

    /** What to paste on one new machine, until that time. */
    record Invitation(String host, String token, Instant until) {}

    /** Throws if this node cannot admit machines. The message says why. */
    Invitation invite(Duration life) throws IOException;
}
