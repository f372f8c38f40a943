package org.quorate.membership;

/**
 * One network between this node and one peer, and what passes on it.
 *
 * @param number counts from 0, in the order of the addresses in the settings
 * @param from this node's address on the link
 * @param to the peer's
 */
public record Link(NodeName peer, int number, HostPort from, HostPort to, Passage heartbeats, Passage log) {

    /** Whether one kind of traffic gets an answer. */
    public enum Passage {
        PASSES, FAILS,
        /** Nothing has shown it yet, or the peer's release cannot tell. That is no fault. */
        UNKNOWN
    }

    public Link withLog(Passage tested) {
        return new Link(peer, number, from, to, heartbeats, tested);
    }

    public boolean isHeard() {
        return heartbeats == Passage.PASSES;
    }

    public boolean hasFailed() {
        return heartbeats == Passage.FAILS || log == Passage.FAILS;
    }
}
