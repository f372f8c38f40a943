package org.quorate.membership.lease;

import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;

/**
 * A voter's wait for members that have not applied a change of the voters. They do not count an answer under
 * the new list, so it goes on naming the former one. To all others that looks as if it had applied the change
 * later, so the change also settles later (docs/design/membership.md).
 *
 * @param replacedBy an index of the log at which the new list is in force
 * @param until when the wait ends at the latest
 */
record FormerList(long version, long replacedBy, long until) {

    /**
     * The wait that begins with a new list. A voter must never name an older list than it has named before,
     * and an earlier life may have named any that comes before this life's token.
     */
    static Optional<FormerList> after(AppliedPosition before, Standings changed, NodeName self, long now) {
        var former = before.standings().list();
        var list = changed.list();
        return before.counts() && list.version() == former.version() + 1 && !list.former().isEmpty()
                && list.keeps(former, self)
                        ? Optional.of(new FormerList(former.version(), changed.appliedIndex(),
                                now + StallPhase.OWN_LIMIT.toNanos()))
                        : Optional.empty();
    }

    /** Whether a member that was heard within D may still have this list. */
    boolean isNeeded(VoterBook book, Standings standings, long now) {
        var lately = book.heard().from(now - standings.timings().failureDetection().toNanos());
        return now < until && lately.only(owner -> standings.of(owner) == Standing.MEMBER
                && book.appliedIndexes().get(owner, replacedBy) < replacedBy).size() > 0;
    }
}
