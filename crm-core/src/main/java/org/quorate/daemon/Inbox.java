package org.quorate.daemon;

import org.quorate.node.NodeEvent;

/** Where events for the loop go in; from any thread, never blocks. */
@FunctionalInterface
interface Inbox {

    void accept(NodeEvent event);
}
