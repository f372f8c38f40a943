package org.quorate.membership.ratis;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/**
 * Refuses unsafe vote requests. A voter that may have lost entries must not vote, and a candidate that has
 * lost entries must get no vote. Either could elect a leader that lacks committed entries. A name that two
 * nodes use gets no vote either: the node that the others ignore could win, and would have no followers.
 */
final class VoteGuard {

    /** In units of D: how long a starting voter waits for others to confirm its log. Then it votes anyway. */
    private static final int PATIENCE = 4;

    private final LogListener listener;
    private final RivalElection rival;
    private final long patienceNanos;
    private final long startedAt = System.nanoTime();

    VoteGuard(LogListener listener, Timings timings, RivalElection rival) {
        this.rival = rival;
        this.listener = listener;
        patienceNanos = Duration.ofNanos(timings.failureDetection().toNanos()).multipliedBy(PATIENCE)
                .toNanos();
    }

    /** Why a vote request is refused. All other requests pass. */
    Optional<String> refusal(Object request) {
        if (!(request instanceof RequestVoteRequestProto vote)) {
            return Optional.empty();
        }
        var candidate = vote.getServerRequest().getRequestorId().toStringUtf8();
        if (listener.isClaimedTwice(VoterMarker.nodeOf(candidate))) {
            return Optional.of("two nodes call themselves " + VoterMarker.nodeOf(candidate));
        }
        long last = vote.hasCandidateLastEntry() ? vote.getCandidateLastEntry().getIndex() : -1;
        long had = listener.remembered(VoterMarker.nodeOf(candidate), VoterMarker.numberOf(candidate));
        if (last < had) {
            return Optional.of(candidate + " had entries up to " + had + " and has none after " + last);
        }
        if (!listener.isLogConfirmed() && System.nanoTime() - startedAt <= patienceNanos) {
            return Optional.of("the other voters have not confirmed this voter's log yet");
        }
        rival.note(vote, System.nanoTime());
        return Optional.empty();
    }
}
