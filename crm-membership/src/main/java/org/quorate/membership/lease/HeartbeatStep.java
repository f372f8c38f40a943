package org.quorate.membership.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;

/** The mutable working copy of the state during one step. */
final class HeartbeatStep {

    final NodeName self;
    private final Timings atSetUp;
    final long now;
    final List<HeartbeatEffect> effects = new ArrayList<>();
    Holder holder;
    AppliedPosition applied;
    VoterBook book;
    Contact contact;
    FailureDetector detector;
    LogEnd logEnd;
    SortedMap<Long, TakeoverProgress> takeovers;
    long renewedAt;
    /** Whether this step sends a Renew even if none is due. */
    boolean renewsEarly;
    long wakeAt;

    HeartbeatStep(NodeName self, Timings timings, HeartbeatState state, long now) {
        this.self = self;
        this.atSetUp = timings;
        this.now = now;
        this.holder = state.holder();
        this.applied = state.applied();
        this.book = state.book();
        this.contact = state.contact();
        this.detector = state.detector();
        this.logEnd = state.logEnd();
        this.takeovers = state.takeovers();
        this.renewedAt = state.renewedAt();
        this.wakeAt = Long.MAX_VALUE;
    }

    HeartbeatState state() {
        return new HeartbeatState(holder, applied, book, contact, detector, logEnd, takeovers, renewedAt);
    }

    Standings standings() {
        return applied.standings();
    }

    /** The timings of the applied state, or those of the set-up if nothing is applied yet. */
    Timings timings() {
        return standings().appliedIndex() < 0 ? atSetUp : standings().timings();
    }

    /** The timings by which leaders are judged. They are longer while none lasts. */
    Timings leaderTimings() {
        return detector.candidacy().unrest().ofLeaders(timings(), now);
    }

    long failureDetection() {
        return timings().failureDetection().toNanos();
    }

    long period() {
        return timings().heartbeatPeriod().toNanos();
    }

    /** Whether a majority of voters has answered a request that was sent within the last L. */
    boolean hasContact() {
        return contact.majorityAsOf(standings()) > now - timings().lease().toNanos();
    }

    void tell(MembershipEvent event) {
        effects.add(new HeartbeatEffect.Tell(event));
    }

    void wakeBy(long at) {
        wakeAt = Math.min(wakeAt, at);
    }

    /** Sends to all voters. This node's own voter is asked through the same code. */
    void sendToVoters(Message message) {
        for (var voter : standings().voters()) {
            send(voter, message);
        }
    }

    void send(NodeName to, Message message) {
        if (to.equals(self)) {
            receive(self, message);
        } else {
            effects.add(new HeartbeatEffect.Send(to, message));
        }
    }

    void receive(NodeName from, Message message) {
        if (!from.equals(self)) {
            contact = contact.heard(from, now);
        }
        switch (message) {
            case Message.Renew renew -> {
                answer(from, renew);
                alignRenew(from);
            }
            case Message.Answer answer -> {
                LeasePhase.take(this, from, answer);
                StallPhase.compare(this, answer);
            }
            case Message.SilenceAsk ask -> answerSilence(from, ask);
            case Message.SilenceTell tell -> DetectionPhase.take(this, from, tell);
            case Message.TakeoverAsk ask -> answerTakeover(from, ask);
            case Message.TakeoverTell tell -> TakeoverPhase.take(this, from, tell);
        }
    }

    /**
     * Sends a Renew early if the last is half a period old. This aligns the nodes, so each wakes up twice per
     * period instead of once per datagram. It makes no node send more than twice per period.
     */
    private void alignRenew(NodeName from) {
        if (!from.equals(self) && renewedAt <= now - period() / 2) {
            renewsEarly = true;
        }
    }

    /** A node that asks about itself is looking for a leader. A voter that has one reports an empty log. */
    private void answerSilence(NodeName asker, Message.SilenceAsk ask) {
        boolean seeksLeader = ask.about().node().equals(asker);
        if (seeksLeader) {
            ElectionPhase.sought(this, asker);
        }
        send(asker, seeksLeader && ElectionPhase.hasTurn(this)
                ? new Message.SilenceTell(ask.inquiry(), Message.SilenceTell.STANDING, LogEnd.EMPTY)
                : new Message.SilenceTell(ask.inquiry(), book.silentFor(ask.about(), now),
                        seeksLeader && hasLeader() ? LogEnd.EMPTY : logEnd));
    }

    private boolean hasLeader() {
        return switch (detector.leadership()) {
            case Leadership.Leads _,Leadership.Elected _ -> true;
            case Leadership.Follows(var leader, _) ->
                !ElectionPhase.hasLeaderResigned(this) && !isSilent(leader);
            case Leadership.NoLeader() -> false;
        };
    }

    private boolean isSilent(NodeName leader) {
        var silence = book.silentFor(new Owner(leader, Incarnation.NONE), now);
        return silence >= leaderTimings().leaderSilence().toNanos();
    }

    private void answer(NodeName node, Message.Renew renew) {
        var hears = book.heardWithin(timings().failureDetection(), now);
        var answered = book.answer(new Owner(node, renew.incarnation()), renew, applied, hears, now);
        book = answered.book();
        send(node, hasLeader() ? answered.answer() : answered.answer().withoutIndex());
    }

    /**
     * Answers a takeover question, unless this voter does not count yet or still sees one of the owners as a
     * member.
     */
    private void answerTakeover(NodeName asker, Message.TakeoverAsk ask) {
        boolean allGone = ask.owners().stream().allMatch(owner -> standings().of(owner) != Standing.MEMBER);
        if (!applied.counts() || !allGone) {
            return;
        }
        var ages = ask.owners().stream().map(owner -> book.memberAge(owner, now)).toList();
        send(asker, new Message.TakeoverTell(ask.question(), applied.index(), standings().votersVersion(),
                ages));
    }
}
