package org.quorate.membership.heartbeat;

import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Replay protection for one peer. A life of the peer is trusted only after it has echoed a fresh nonce.
 * Sequence numbers must grow within each life and link. Datagrams addressed to an earlier life of this node
 * are dropped.
 *
 * <p>The peer's current life stays valid until a new one has answered its challenge.
 */
final class ReplayGuard {

    /** A datagram further behind than this is a replay, not reordering. */
    private static final int REORDER_WINDOW = 16;
    private static final long CHALLENGE_EVERY = 50_000_000L;
    /** This many unanswered challenges to one life are reported. */
    private static final int UNANSWERED = 10;

    private final long ownLife;
    private final LongSupplier random;
    private final long[] lastSequence;
    private long life = Frame.NO_LIFE;
    private long strangerLife = Frame.NO_LIFE;
    private long nonce;
    private long nextChallengeAt = Long.MIN_VALUE;
    private int unanswered;

    /** The decision about a received datagram. */
    sealed interface Disposition {}

    record Accepted() implements Disposition {}

    /** Drop the datagram silently. Such datagrams occur in every network. */
    record Dropped() implements Disposition {}

    /** Drop the datagram and report it. Normal traffic never looks like this. */
    record Replayed() implements Disposition {}

    /** Drop the datagram and challenge the life that it claims to come from. */
    record ToChallenge(long strangerLife, long nonce) implements Disposition {}

    /** Drop the datagram. Its sender uses the peer's name but does not answer at the peer's address. */
    record Stranger(long strangerLife) implements Disposition {}

    ReplayGuard(long ownLife, int links, LongSupplier random) {
        this.ownLife = ownLife;
        this.random = random;
        this.lastSequence = new long[links];
    }

    /** Identifies the peer daemon's current run; {@link Frame#NO_LIFE} until the peer has proved one. */
    long life() {
        return life;
    }

    Disposition admit(Frame frame, long now) {
        boolean forAnotherLife = frame.toLife() != Frame.NO_LIFE && frame.toLife() != ownLife;
        if (frame.link() < 0 || frame.link() >= lastSequence.length || frame.life() == Frame.NO_LIFE) {
            return new Dropped();
        }
        if (frame.life() != life) {
            return admitStranger(frame, forAnotherLife, now);
        }
        if (forAnotherLife) {
            return new Dropped();
        }
        if (frame.sequence() <= lastSequence[frame.link()]) {
            return lastSequence[frame.link()] - frame.sequence() > REORDER_WINDOW
                    ? new Replayed()
                    : new Dropped();
        }
        lastSequence[frame.link()] = frame.sequence();
        return new Accepted();
    }

    private Disposition admitStranger(Frame frame, boolean forAnotherLife, long now) {
        boolean proves = frame.content() instanceof Frame.Echo(var echoed) && echoed == nonce
                && frame.life() == strangerLife && !forAnotherLife;
        if (proves) {
            life = frame.life();
            Arrays.fill(lastSequence, 0);
            lastSequence[frame.link()] = frame.sequence();
            strangerLife = Frame.NO_LIFE;
            return new Accepted();
        }
        if (now < nextChallengeAt) {
            return new Dropped();
        }
        return challenge(frame.life(), now);
    }

    private Disposition challenge(long stranger, long now) {
        nextChallengeAt = now + CHALLENGE_EVERY;
        if (stranger != strangerLife) {
            strangerLife = stranger;
            nonce = random.getAsLong();
            unanswered = 0;
        }
        unanswered++;
        return unanswered > UNANSWERED && unanswered % UNANSWERED == 0
                ? new Stranger(stranger)
                : new ToChallenge(stranger, nonce);
    }
}
