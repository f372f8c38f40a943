package org.quorate.state;

import java.time.Instant;
import org.quorate.membership.NodeName;

/** An operator's request on a resource. It stays in force until it is carried out. */
public sealed interface Request {

    /**
     * When it was requested. For a move or stay it is a log index. For a restart it is the id of the adopted
     * transition.
     */
    long asked();

    /**
     * Move to that node. It becomes a {@link Stay} when the resource is active there, and ends if it fails
     * there.
     */
    record Move(NodeName to, long asked, Instant until) implements Request {}

    /**
     * Keeps a moved resource on its node, whatever other nodes score. It ends when a stronger rule has moved
     * the resource, or the node is gone.
     */
    record Stay(NodeName on, long asked) implements Request {}

    /**
     * The resource waits for its node, which was shut down ({@code Locks}). The lock ends when the resource
     * runs again.
     */
    record Lock(NodeName to, long asked, Instant since) implements Request {}

    /**
     * Restart the resource once, in place. The request ends when a transition after {@code asked} has started
     * it.
     */
    record Restart(long asked) implements Request {}
}
