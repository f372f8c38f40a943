package org.quorate.membership.ratis;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.heartbeat.LogControl;

/**
 * Lets our heartbeats stand in for Raft's while the log is idle (docs/design/transport.md). A leader offers
 * its term to a follower that has all entries. That follower restarts its election timer, and repeats the
 * term. Times are those of {@link System#nanoTime}. Thread-safe, and reading takes no lock.
 */
final class Quiescence {

    /** A leader renews an offer whenever Raft's heartbeat is due. One that hangs must lose its followers. */
    static final Duration OFFER_LASTS = Timings.RAFT_ELECTION.multipliedBy(3).dividedBy(4);
    /** It passes twice before Raft's heartbeats resume, and leaves a quarter of the election timeout. */
    static final Duration ANSWER_LASTS = Timings.RAFT_ELECTION.dividedBy(8);

    private record Term(long number, long until) {

        static final Term NONE = new Term(LogControl.NOT_QUIET, 0);

        long at(long now) {
            return now - until < 0 ? number : LogControl.NOT_QUIET;
        }
    }

    private final Map<NodeName, Term> told = new ConcurrentHashMap<>();
    private final Map<NodeName, Term> heard = new ConcurrentHashMap<>();
    private volatile Term latest = Term.NONE;

    /** As the leader. Returns whether the follower has just agreed, and so needs no heartbeat of Raft's. */
    boolean offer(NodeName follower, long term, long now) {
        tell(follower, new Term(term, now + OFFER_LASTS.toNanos()));
        return heard.getOrDefault(follower, Term.NONE).at(now) == term;
    }

    void withdraw(NodeName follower) {
        told.remove(follower);
        latest = Term.NONE;
    }

    private void tell(NodeName node, Term term) {
        told.put(node, term);
        latest = term;
    }

    /** As a follower that has just restarted its election timer. */
    void agree(NodeName leader, long term, long now) {
        tell(leader, new Term(term, now + ANSWER_LASTS.toNanos()));
    }

    /** As the leader. */
    void agreed(NodeName follower, long term, long now) {
        heard.put(follower, new Term(term, now + ANSWER_LASTS.toNanos()));
    }

    /** Whether the log was idle a moment ago. */
    boolean isQuiet(long now) {
        return latest.at(now) != LogControl.NOT_QUIET;
    }

    /** What a heartbeat to that node says now. */
    long termFor(NodeName node, long now) {
        return told.getOrDefault(node, Term.NONE).at(now);
    }
}
