package org.quorate.membership.ratis;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/**
 * Which votes are not asked for in vain only, but must not be given: those of a voter that may have forgotten
 * what it had, and those for one that has. Either could make a leader without entries that were agreed. Nor
 * does anybody vote for a name that two nodes use: the one that nobody talks to would win, and lead nobody.
 */
final class Ballot {

    /** In D: so long after its start a voter waits for the others' word, and votes without it then. */
    private static final int PATIENCE = 4;

    private final LogListener listener;
    private final long patienceNanos;
    private final long startedAt = System.nanoTime();

    Ballot(LogListener listener, Timings timings) {
        this.listener = listener;
        patienceNanos = Duration.ofNanos(timings.failureDetection().toNanos()).multipliedBy(PATIENCE)
                .toNanos();
    }

    /** Why a request is refused; every request that is not for a vote passes. */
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
        return listener.isVouchedFor() || System.nanoTime() - startedAt > patienceNanos
                ? Optional.empty()
                : Optional.of("nobody has said yet what is remembered of this voter's log");
    }
}
