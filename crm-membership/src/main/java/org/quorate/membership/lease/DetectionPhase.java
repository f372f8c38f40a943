package org.quorate.membership.lease;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;

/**
 * The part of a step that detects silent nodes. A leader watches the members; a follower watches the leader.
 * A node never decides alone: it asks the voters, and a majority must agree.
 */
final class DetectionPhase {

    /**
     * In units of D: how long a node without a leader waits before it acts. Until then Raft's own elections
     * work better. They use a pre-vote before raising the term, and connections are slow just after a start.
     */
    private static final int LEADERLESS = 4;

    private DetectionPhase() {}

    static void take(HeartbeatStep step, NodeName voter, Message.SilenceTell tell) {
        for (var inquiry : step.detector.inquiries().values()) {
            if (inquiry.id() == tell.inquiry()) {
                step.detector = step.detector
                        .with(inquiry.told(voter, tell, step.timings().failureDetection(), step.now));
                return;
            }
        }
    }

    static void settle(HeartbeatStep step) {
        switch (step.detector.leadership()) {
            case Leadership.Leads _ -> {
                checkSilence(step, step.detector.watchedSince().keySet());
                findStalled(step, step.detector.watchedSince().keySet());
                ContactPhase.settle(step);
            }
            case Leadership.Follows(var leader, var _) ->
                checkSilence(step, List.of(new Owner(leader, Incarnation.NONE)));
            case Leadership.NoLeader() -> seekLeader(step);
        }
    }

    private static void checkSilence(HeartbeatStep step, Collection<Owner> subjects) {
        for (var about : step.detector.inquiries().keySet()) {
            if (!subjects.contains(about)) {
                step.detector = step.detector.withoutInquiry(about);
            }
        }
        for (var about : subjects) {
            if (!about.node().equals(step.self)) {
                checkSilence(step, about);
            }
        }
    }

    private static void checkSilence(HeartbeatStep step, Owner about) {
        long lastHeardAt = Math.max(step.book.lastHeardAt(about), step.detector.knownSince(about));
        long suspectAt = lastHeardAt + step.failureDetection();
        if (step.now < suspectAt) {
            step.detector = step.detector.withoutInquiry(about);
            step.wakeBy(suspectAt);
            return;
        }
        if (!step.detector.inquiries().containsKey(about)) {
            step.detector = step.detector
                    .with(SilenceInquiry.open(step.detector.lastInquiry() + 1, about, step.now));
        }
        ask(step, about);
        evaluateInquiry(step, about);
    }

    private static void ask(HeartbeatStep step, Owner about) {
        var inquiry = step.detector.inquiries().get(about);
        if (inquiry != null && step.now >= inquiry.nextAskAt()) {
            step.detector = step.detector.with(inquiry.askedAgainAt(step.now + step.period()));
            step.sendToVoters(new Message.SilenceAsk(inquiry.id(), about));
        }
    }

    private static void evaluateInquiry(HeartbeatStep step, Owner about) {
        var inquiry = step.detector.inquiries().get(about);
        if (inquiry == null) {
            return;
        }
        if (!inquiry.isSilent(step.standings(), step.timings().failureDetection(), step.now)) {
            step.detector = step.detector.with(inquiry.established(Majority.NONE));
            step.wakeBy(inquiry.nextAskAt());
            return;
        }
        long since = inquiry.establishedAt() == Majority.NONE ? step.now : inquiry.establishedAt();
        switch (step.detector.leadership()) {
            case Leadership.Leads _ -> {
                step.tell(new MembershipEvent.NodeSilent(about.node(), about.incarnation(),
                        inquiry.silentForByVoter()));
                askAfresh(step, about);
            }
            case Leadership.Follows(var leader, var term) ->
                stand(step, inquiry.established(since), new HeartbeatEffect.StandForElection(leader, term),
                        inquiry.rankOf(step.self, step.logEnd, step.timings().failureDetection(), step.now)
                                * step.failureDetection() / 4);
            case Leadership.NoLeader() -> {
            }
        }
    }

    /** The best candidate stands for election at once. The others follow with a delay that grows by rank. */
    private static void stand(HeartbeatStep step, SilenceInquiry inquiry,
            HeartbeatEffect.StandForElection effect,
            long delay) {
        long standAt = inquiry.establishedAt() + delay;
        step.detector = step.detector.with(inquiry);
        if (step.now < standAt) {
            step.wakeBy(Math.min(standAt, inquiry.nextAskAt()));
            return;
        }
        if (step.standings().voters().contains(step.self)) {
            step.effects.add(effect);
        }
        askAfresh(step, inquiry.about());
    }

    /**
     * Starts an election if this node has known no leader for longer than an election takes. That happens
     * when the leader resigned or Raft's elections failed. The node asks the voters about itself, and those
     * without a leader answer with the end of their log. Once a majority has, the best candidate stands, and
     * the next one 2 D later.
     */
    private static void seekLeader(HeartbeatStep step) {
        long patientUntil = step.detector.since() + LEADERLESS * step.failureDetection();
        if (step.now < patientUntil) {
            step.wakeBy(patientUntil);
            return;
        }
        var about = new Owner(step.self, Incarnation.NONE);
        if (!step.detector.inquiries().containsKey(about)) {
            step.detector = step.detector
                    .with(SilenceInquiry.open(step.detector.lastInquiry() + 1, about, step.now));
        }
        ask(step, about);
        var inquiry = step.detector.inquiries().get(about);
        if (inquiry == null) {
            return;
        }
        if (step.logEnd.equals(LogEnd.EMPTY)
                || !inquiry.isLeaderless(step.standings(), step.timings().failureDetection(), step.now)) {
            step.detector = step.detector.with(inquiry.established(Majority.NONE));
            step.wakeBy(inquiry.nextAskAt());
            return;
        }
        long since = inquiry.establishedAt() == Majority.NONE ? step.now : inquiry.establishedAt();
        int rank = inquiry.rankAmongLeaderless(step.self, step.logEnd, step.timings().failureDetection(),
                step.now);
        stand(step, inquiry.established(since), new HeartbeatEffect.StandForElection(step.self, 0),
                rank * step.failureDetection() * 2);
    }

    /** Discards the used answers. If the silence continues, the voters are asked again after D. */
    private static void askAfresh(HeartbeatStep step, Owner about) {
        var next = SilenceInquiry.open(step.detector.lastInquiry() + 1, about,
                step.now + step.failureDetection());
        step.detector = step.detector.with(next);
        step.wakeBy(next.nextAskAt());
    }

    /** Finds members that are cut off from the log: they are heard, but lag and apply nothing. */
    private static void findStalled(HeartbeatStep step, Collection<Owner> watched) {
        var stalls = new TreeMap<Owner, FailureDetector.Stall>();
        for (var owner : watched) {
            var heard = step.book.heard().get(owner);
            if (heard == null || owner.node().equals(step.self)
                    || heard.appliedIndex() >= step.applied.index()) {
                continue;
            }
            var before = step.detector.stalls().get(owner);
            var stall = before != null && before.appliedIndex() == heard.appliedIndex()
                    ? before
                    : new FailureDetector.Stall(heard.appliedIndex(), step.now);
            long stood = step.now - stall.since();
            if (stood >= step.timings().stallLimit().toNanos()) {
                step.tell(new MembershipEvent.NodeStalled(owner.node(), owner.incarnation(),
                        heard.appliedIndex(), Duration.ofNanos(stood)));
                stall = new FailureDetector.Stall(heard.appliedIndex(), step.now);
            }
            stalls.put(owner, stall);
        }
        step.detector = step.detector.with(stalls);
    }
}
