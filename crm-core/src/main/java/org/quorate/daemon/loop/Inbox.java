package org.quorate.daemon.loop;

import org.quorate.node.NodeEvent;

/** Accepts events for the loop. Thread-safe; never blocks. */
@FunctionalInterface
public interface Inbox {

    void accept(NodeEvent event);
}
