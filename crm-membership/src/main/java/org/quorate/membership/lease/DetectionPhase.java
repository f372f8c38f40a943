package org.quorate.membership.lease;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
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

    /** In units of D: how long every node gets to be heard after a time without a majority. */
    private static final int AFTER_OUTAGE = 2;

    /** How much longer a member gets if its node is heard under another incarnation: it is rejoining. */
    private static final Duration REJOINING = Duration.ofSeconds(5);

    private DetectionPhase() {}

    static void take(HeartbeatStep step, NodeName voter, Message.SilenceTell tell) {
        for (var inquiry : step.detector.inquiries().values()) {
            if (inquiry.id() == tell.inquiry()) {
                step.detector = step.detector.with(inquiry.told(voter, tell, silence(step), step.now));
                return;
            }
        }
    }

    /** The silence that this node asks about: a member's if it leads, otherwise the leader's. */
    private static Duration silence(HeartbeatStep step) {
        return step.detector.leadership() instanceof Leadership.Follows
                ? step.leaderTimings().leaderSilence()
                : step.timings().failureDetection();
    }

    static void settle(HeartbeatStep step) {
        StallPhase.watchOwnLog(step);
        switch (step.detector.leadership()) {
            case Leadership.Leads _ -> {
                checkSilence(step, step.detector.watchedSince().keySet());
                StallPhase.findStalled(step);
                StallPhase.resignIfStuck(step);
                ContactPhase.settle(step);
            }
            case Leadership.Elected() -> StallPhase.resignIfStuck(step);
            case Leadership.Follows(var leader, var term) -> {
                if (ElectionPhase.hasLeaderResigned(step)) {
                    ElectionPhase.seek(step, new HeartbeatEffect.StandForElection(leader, term));
                } else {
                    checkSilence(step, List.of(new Owner(leader, Incarnation.NONE)));
                }
            }
            case Leadership.NoLeader() -> ElectionPhase.seekLeader(step);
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
        long suspectAt = suspectAt(step, about);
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

    private static long suspectAt(HeartbeatStep step, Owner about) {
        long lastHeardAt = Math.max(step.book.lastHeardAt(about), step.detector.knownSince(about));
        if (!(step.detector.leadership() instanceof Leadership.Leads)) {
            // After a blackout, a new leader's first entry can come before its first heartbeat.
            return Math.max(lastHeardAt + silence(step).toNanos(),
                    step.detector.since() + step.leaderTimings().failureDetection().toNanos());
        }
        long silentAt = lastHeardAt + step.failureDetection();
        long dueAt = Math.max(silentAt, step.contact.regainedAt() + AFTER_OUTAGE * step.failureDetection());
        long nodeSilentAt = step.book.lastHeardAt(new Owner(about.node(), Incarnation.NONE))
                + step.failureDetection();
        return Math.clamp(nodeSilentAt, dueAt, dueAt + REJOINING.toNanos());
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
        // After an outage, answers about the silence can overtake those that show that the majority is back.
        boolean isTooEarly = step.detector.leadership() instanceof Leadership.Leads && !step.hasContact();
        if (isTooEarly || !inquiry.isSilent(step.standings(), silence(step), step.now)) {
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
                        inquiry.rankOf(step.self, step.logEnd, silence(step), step.now)
                                * step.failureDetection() / 4);
            case Leadership.NoLeader _,Leadership.Elected _ -> {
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
            step.detector = step.detector.with(step.detector.candidacy().stood(step.now));
        }
        askAfresh(step, inquiry.about());
    }

    /** Discards the used answers. If the silence continues, the voters are asked again after D. */
    private static void askAfresh(HeartbeatStep step, Owner about) {
        var next = SilenceInquiry.open(step.detector.lastInquiry() + 1, about,
                step.now + step.failureDetection());
        step.detector = step.detector.with(next);
        step.wakeBy(next.nextAskAt());
    }
}
