package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;

/**
 * The part of a step that finds a leader when there is none. The node asks the voters about itself, and those
 * without a leader answer with the end of their log. Once a majority has, the candidates stand in the order
 * of their rank. These times do not depend on D: a needless election costs no safety and moves nothing.
 */
final class ElectionPhase {

    /** How long an election that is already under way is left alone. */
    private static final Duration PATIENCE = Duration.ofMillis(250);
    private static final Duration ASK_EVERY = Duration.ofMillis(100);
    /** How long a repeated message counts: that a leader has resigned, or that a candidate has its turn. */
    private static final Duration CURRENT_FOR = ASK_EVERY.multipliedBy(3);
    /** The time for the remaining answers to arrive, so that all candidates compute the same ranks. */
    private static final Duration GATHERING = Duration.ofMillis(50);
    private static final Duration PER_RANK = Duration.ofMillis(250);

    private ElectionPhase() {}

    /**
     * Notes that a node looks for a leader. If this node follows it, Raft has not noticed its resignation.
     */
    static void sought(HeartbeatStep step, NodeName by) {
        if (step.detector.leadership() instanceof Leadership.Follows(var leader, _) && leader.equals(by)) {
            step.detector = step.detector.with(step.detector.candidacy().withLeaderSoughtAt(step.now));
        }
    }

    static boolean hasLeaderResigned(HeartbeatStep step) {
        return step.now < step.detector.candidacy().leaderSoughtAt() + CURRENT_FOR.toNanos();
    }

    /** Whether the others should wait for this node's election. On a busy machine that takes a while. */
    static boolean hasTurn(HeartbeatStep step) {
        var candidacy = step.detector.candidacy();
        return switch (step.detector.leadership()) {
            case Leadership.Elected() -> step.now < step.detector.since() + candidacy.doubled(Candidacy.TURN);
            case Leadership.NoLeader _,Leadership.Follows _ -> step.now < candidacy.turnEndsAt();
            case Leadership.Leads _ -> false;
        };
    }

    /** Runs while no leader is known. */
    static void seekLeader(HeartbeatStep step) {
        long patientUntil = step.detector.since() + PATIENCE.toNanos();
        if (step.now < patientUntil) {
            step.wakeBy(patientUntil);
            return;
        }
        seek(step, new HeartbeatEffect.StandForElection(step.self, 0));
    }

    /** Asks the voters, and requests the election when it is this node's turn. */
    static void seek(HeartbeatStep step, HeartbeatEffect.StandForElection election) {
        var inquiry = asked(step);
        var fresh = step.leaderTimings().failureDetection();
        step.wakeBy(inquiry.nextAskAt());
        if (step.logEnd.equals(LogEnd.EMPTY) || !step.standings().voters().contains(step.self)
                || inquiry.awaitsCandidate(CURRENT_FOR, step.now)
                || !inquiry.wouldElect(step.logEnd, step.standings(), fresh, step.now)) {
            step.detector = step.detector.with(inquiry.established(Majority.NONE));
            return;
        }
        long since = inquiry.establishedAt() == Majority.NONE ? step.now : inquiry.establishedAt();
        step.detector = step.detector.with(inquiry.established(since));
        var candidacy = step.detector.candidacy();
        long standAt = Math.max(since + GATHERING.toNanos(), candidacy.retryAt())
                + inquiry.rankAmongLeaderless(step.self, step.logEnd, fresh, step.now) * PER_RANK.toNanos();
        if (step.now < standAt) {
            step.wakeBy(standAt);
            return;
        }
        step.effects.add(election);
        step.detector = step.detector.with(candidacy.stood(step.now))
                .with(SilenceInquiry.open(step.detector.lastInquiry() + 1, inquiry.about(),
                        inquiry.nextAskAt()));
    }

    private static SilenceInquiry asked(HeartbeatStep step) {
        var about = new Owner(step.self, Incarnation.NONE);
        var inquiry = step.detector.inquiries().getOrDefault(about,
                SilenceInquiry.open(step.detector.lastInquiry() + 1, about, step.now));
        if (step.now >= inquiry.nextAskAt()) {
            step.detector = step.detector.with(inquiry.askedAgainAt(step.now + ASK_EVERY.toNanos()));
            step.sendToVoters(new Message.SilenceAsk(inquiry.id(), about));
        }
        return step.detector.inquiries().getOrDefault(about, inquiry);
    }
}
