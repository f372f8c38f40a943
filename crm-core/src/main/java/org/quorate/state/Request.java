package org.quorate.state;

import java.time.Instant;
import org.quorate.membership.NodeName;

/** What an operator asked of a resource, in force until it is done. */
public sealed interface Request {

    /**
     * When it was asked: for a move, and the stay after it, the index of the entry, for a restart the
     * transition adopted then.
     */
    long asked();

    /** Be on that node; when it is active there it is to stay, and when it has failed there this ends. */
    record Move(NodeName to, long asked, Instant until) implements Request {}

    /**
     * It was moved there and is to stay, whatever other nodes are worth. Ends when something that weighs more
     * has taken it elsewhere, or the node is gone. Of feature level 2.
     */
    record Stay(NodeName on, long asked) implements Request {}

    /** It ran on a node that was shut down and waits for it ({@link Locks}); ends when it runs again. */
    record Lock(NodeName to, long asked, Instant since) implements Request {}

    /** Stop and start once where it is; ends when a transition after {@code asked} has started it. */
    record Restart(long asked) implements Request {}
}
