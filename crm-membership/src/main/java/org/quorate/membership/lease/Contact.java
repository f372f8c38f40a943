package org.quorate.membership.lease;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.VoterList;

/**
 * How well this node is connected, and what it knows of the voters.
 *
 * @param answeredAsOf for each voter the send time of the newest Renew it answered, whatever the answer
 * @param heardAt when the last message from each other node was received
 * @param hears which nodes each voter says it hears
 * @param lists which voter list each voter has applied
 * @param regainedAt when a majority last answered after none had for L, or {@link Majority#NONE}
 * @param lag how long the voters have gone on without this node
 * @param missedSince the voters that only others hear, and since when; only a leader keeps this up to date
 */
record Contact(Readings<NodeName> answeredAsOf, Readings<NodeName> heardAt,
        SortedMap<NodeName, List<NodeName>> hears, SortedMap<NodeName, ListSeen> lists,
        long regainedAt, Lag lag, Readings<NodeName> missedSince) {

    static final Contact NONE = new Contact(Readings.empty(), Readings.empty(), Sorted.empty(),
            Sorted.empty(), Majority.NONE, Lag.NONE, Readings.empty());

    /** The newest list version that a voter has reported, and when it first did. */
    record ListSeen(long version, long at) {}

    Contact heard(NodeName from, long now) {
        return new Contact(answeredAsOf, heardAt.with(from, now), hears, lists, regainedAt, lag, missedSince);
    }

    Contact answered(NodeName voter, Message.Answer answer, long now) {
        long before = answeredAsOf.get(voter, Long.MIN_VALUE);
        if (answer.sentAt() <= before || answer.sentAt() > now) {
            return this;
        }
        return new Contact(answeredAsOf.with(voter, answer.sentAt()), heardAt,
                answer.hears().equals(hears.get(voter)) ? hears : Sorted.with(hears, voter, answer.hears()),
                listsWith(voter, answer.votersVersion(), now),
                regainedAt, lag, missedSince);
    }

    Contact regained(long now) {
        return new Contact(answeredAsOf, heardAt, hears, lists, now, lag, missedSince);
    }

    Contact with(Lag next) {
        return new Contact(answeredAsOf, heardAt, hears, lists, regainedAt, next, missedSince);
    }

    Contact missing(Readings<NodeName> next) {
        return new Contact(answeredAsOf, heardAt, hears, lists, regainedAt, lag, next);
    }

    private SortedMap<NodeName, ListSeen> listsWith(NodeName voter, long version, long now) {
        var before = lists.get(voter);
        return before != null && before.version() >= version
                ? lists
                : Sorted.with(lists, voter, new ListSeen(version, now));
    }

    /**
     * The time at which the list settles. That is one settle wait after majorities of the former and the
     * current list have applied it. From then on no node can hold anything under an older list. Returns
     * {@link Majority#NONE} if they have not applied it yet.
     */
    long settledAt(VoterList list) {
        var applied = Readings.<NodeName>empty();
        for (var seen : lists.entrySet()) {
            if (seen.getValue().version() >= list.version()) {
                applied = applied.with(seen.getKey(), seen.getValue().at());
            }
        }
        long present = Majority.completeAt(list.names(), applied);
        long former = list.former().isEmpty() ? present : Majority.completeAt(list.former(), applied);
        return present == Majority.NONE || former == Majority.NONE
                ? Majority.NONE
                : Math.max(present, former) + list.settleWait().toNanos();
    }

    /** The nodes that this voter hears; empty if it answered no Renew sent since {@code noSooner}. */
    List<NodeName> hears(NodeName voter, long noSooner) {
        return answeredAsOf.get(voter, Majority.NONE) < noSooner
                ? List.of()
                : hears.getOrDefault(voter, List.of());
    }

    /** The time of the last contact with a majority of voters, or {@link Majority#NONE}. */
    long majorityAsOf(Standings own) {
        return Majority.reachedBy(own, answeredAsOf);
    }

    /**
     * Whether a voter other than this node was heard within L. A cluster of one voter has no other to hear.
     */
    Message.Hearing hearing(NodeName self, Standings own, Duration lease, long now) {
        boolean alone = true;
        for (var voter : own.voters()) {
            if (!voter.equals(self)) {
                alone = false;
                if (heardAt.get(voter, Long.MIN_VALUE) >= now - lease.toNanos()) {
                    return Message.Hearing.TWO_WAY;
                }
            }
        }
        return alone ? Message.Hearing.TWO_WAY : Message.Hearing.ONE_WAY;
    }
}
