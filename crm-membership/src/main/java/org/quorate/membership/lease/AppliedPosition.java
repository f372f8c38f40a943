package org.quorate.membership.lease;

import org.quorate.membership.Owner;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;

/**
 * This node's position in the log, and the standings there.
 *
 * @param commandIndex the newest command that was passed to the state
 * @param logIndex the newest entry of any kind; entries after commandIndex do not change the state
 * @param tokenIndex the index of this life's token; {@link #NO_TOKEN} until it is agreed
 */
record AppliedPosition(Standings standings, long commandIndex, long logIndex, long tokenIndex) {

    static final long NO_TOKEN = Long.MAX_VALUE;

    static AppliedPosition of(Standings standings) {
        return new AppliedPosition(standings, standings.appliedIndex(), standings.appliedIndex(), NO_TOKEN);
    }

    AppliedPosition with(Standings newer) {
        return newer.appliedIndex() < standings.appliedIndex()
                ? this
                : new AppliedPosition(newer, commandIndex, logIndex, tokenIndex);
    }

    AppliedPosition with(HeartbeatEvent.LogApplied applied) {
        return new AppliedPosition(standings, Math.max(commandIndex, applied.commandIndex()),
                Math.max(logIndex, applied.logIndex()), tokenIndex);
    }

    AppliedPosition withToken(long index) {
        return new AppliedPosition(standings, commandIndex, logIndex, Math.min(tokenIndex, index));
    }

    /**
     * The index up to which the standings are valid. The standings may lag behind the log by some commands.
     * The log's internal entries count only once the standings have caught up.
     */
    long index() {
        return standings.appliedIndex() >= commandIndex
                ? Math.max(standings.appliedIndex(), logIndex)
                : standings.appliedIndex();
    }

    /** A restarted voter does not count until it has applied an entry of this life. */
    boolean counts() {
        return index() >= tokenIndex;
    }

    Standing of(Owner owner) {
        return counts() ? standings.of(owner) : Standing.UNKNOWN;
    }
}
