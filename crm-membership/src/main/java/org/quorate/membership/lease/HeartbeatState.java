package org.quorate.membership.lease;

import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.Lease;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;

/**
 * The immutable heartbeat state of one node.
 *
 * @param takeovers the open takeover questions, by the id in their datagrams
 * @param renewedAt when the last Renew was sent; far in the past before the first
 */
public record HeartbeatState(Holder holder, AppliedPosition applied, VoterBook book, Contact contact,
        FailureDetector detector,
        LogEnd logEnd, SortedMap<Long, TakeoverProgress> takeovers, long renewedAt) {

    /** The state at daemon start: nothing heard, nothing answered, and this voter does not count yet. */
    public static HeartbeatState begin(Standings known, long now) {
        return new HeartbeatState(Holder.of(LeaseHolding.of(Incarnation.NONE)), AppliedPosition.of(known),
                VoterBook.startedAt(now), Contact.NONE, FailureDetector.startedAt(now), LogEnd.EMPTY,
                Sorted.empty(), now - Timings.LONGEST.toNanos());
    }

    /** The end of the lease, or {@link Lease#NONE}. */
    public long leaseUntil() {
        return holder.reportedUntil();
    }

    public Incarnation leaseHolder() {
        return holder.holding().mine();
    }

    /**
     * The time until which this node may submit as leader: L after its last contact with a majority, or
     * longer during {@link Unrest}.
     *
     * @param atSetUp the timings to use until the log provides some
     */
    public long contactUntil(Timings atSetUp) {
        long asOf = contact.majorityAsOf(applied.standings());
        return asOf == Majority.NONE
                ? Lease.NONE
                : asOf + detector.candidacy().unrest().ofLeaders(timings(atSetUp), asOf).lease().toNanos();
    }

    /** The timings of the applied state, or those of the set-up if nothing is applied yet. */
    public Timings timings(Timings atSetUp) {
        return applied.standings().appliedIndex() < 0 ? atSetUp : applied.standings().timings();
    }

    /** The version of the voter list if it is settled, otherwise -1. */
    public long votersSettled(long now) {
        var list = applied.standings().list();
        long at = contact.settledAt(list);
        return at != Majority.NONE && now >= at ? list.version() : -1;
    }

    /** The voters, this node among them, that have answered a Renew sent within the last D. */
    public SortedSet<NodeName> votersAnswering(long now) {
        var answering = new TreeSet<NodeName>();
        long since = now - applied.standings().timings().failureDetection().toNanos();
        for (var voter : applied.standings().voters()) {
            if (contact.answeredAsOf().get(voter, Majority.NONE) >= since) {
                answering.add(voter);
            }
        }
        return answering;
    }

    /** Whether this node and those others are a majority of the voters. */
    public boolean isMajority(NodeName self, Set<NodeName> others) {
        var list = applied.standings().list();
        return list.names().stream().filter(voter -> voter.equals(self) || others.contains(voter))
                .count() >= list.majority();
    }

    public Leadership leadership() {
        return detector.leadership();
    }

    /** The index that this node reports to the voters. */
    public long appliedIndex() {
        return applied.index();
    }

    public boolean counts() {
        return applied.counts();
    }

    /** How long this node's log has held entries without applying any. */
    public Duration logWaited(NodeName self, long now) {
        return StallPhase.waited(detector, self, now);
    }

    public MembershipView view(long now) {
        var ages = new TreeMap<NodeName, Duration>();
        var heardAt = contact.heardAt();
        for (int place = 0; place < heardAt.size(); place++) {
            ages.put(heardAt.keyAt(place), Duration.ofNanos(now - heardAt.valueAt(place)));
        }
        long asOf = contact.majorityAsOf(applied.standings());
        long since = asOf == Majority.NONE ? book.startedAt() : asOf;
        return new MembershipView(ages, contact.hears(), Duration.ofNanos(now - since), counts());
    }

    /** When this voter may last have answered "member" to any incarnation of that node. */
    public long grantedAt(NodeName node, long now) {
        return now - book.memberAge(new Owner(node, Incarnation.NONE), now);
    }
}
