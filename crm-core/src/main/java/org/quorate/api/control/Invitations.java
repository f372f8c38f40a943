package org.quorate.api.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Lets new machines join with a token. */
@FunctionalInterface
public interface Invitations {

    /** What to paste on one new machine, until that time. */
    record Invitation(String host, String token, Instant until) {}

    /** Who admits the machine. A node that changes its own name or address needs another. */
    enum Host {
        THIS_NODE, ANOTHER_NODE
    }

    /** As what the machine may join. */
    enum Role {
        ANY, ARBITER
    }

    /** Throws if that node cannot admit machines. The message says why. */
    Invitation invite(Duration life, Host where, Role role) throws IOException;
}
