package org.quorate.state;

import java.time.Duration;
import java.util.Optional;
import org.quorate.model.text.Durations;

/**
 * The terms of one possible owner, from both sides. The owner obeys the newest terms that it has applied.
 * Nobody knows which those are until it confirms them, so the others are bound by the longest since then.
 *
 * @param takeoverWait the longest wait of all terms that the owner may obey
 * @param grace the longest grace of those terms
 * @param wasUnbound whether the resource may be at-least-one for the owner, whose claim then asks no voter
 */
public record OwnerTerms(Wait takeoverWait, Duration grace, boolean wasUnbound, Agreement agreement) {

    /** The terms of an instance about which the owner has promised nothing. */
    public static final OwnerTerms UNPROVED = waiting(Wait.endless());

    /** How far the owner and the log agree. */
    public sealed interface Agreement {

        /** The log has offered no terms yet. */
        record None() implements Agreement {}

        /** The owner took an instance without terms over from its last incarnation, at that log index. */
        record Inherited(long at) implements Agreement {}

        /** The entry at that log index has offered these terms, and the owner may not know of them. */
        record Offered(Terms terms, long at) implements Agreement {}

        /** The owner is known to obey these terms. */
        record Confirmed(Terms terms) implements Agreement {}
    }

    /** A wait without terms, which is all that a log without graces stores. */
    public static OwnerTerms waiting(Wait takeoverWait) {
        return new OwnerTerms(takeoverWait, Duration.ZERO, false, new Agreement.None());
    }

    /** Terms that the owner is known to obey, or learns of with its claim. */
    public static OwnerTerms agreed(Terms terms, boolean isUnbound) {
        return new OwnerTerms(terms.takeoverWait(), terms.grace(), isUnbound, new Agreement.Confirmed(terms));
    }

    /** The terms that the owner obeys as soon as it has applied this state. */
    public Optional<Terms> newest() {
        return switch (agreement) {
            case Agreement.None _,Agreement.Inherited _ -> Optional.empty();
            case Agreement.Offered(var terms, _) -> Optional.of(terms);
            case Agreement.Confirmed(var terms) -> Optional.of(terms);
        };
    }

    public boolean isUnconfirmed() {
        return !(agreement instanceof Agreement.Confirmed);
    }

    /** The log index of a change that the owner has not confirmed. */
    public Optional<Long> changedAt() {
        return switch (agreement) {
            case Agreement.None _,Agreement.Confirmed _ -> Optional.empty();
            case Agreement.Inherited(var at) -> Optional.of(at);
            case Agreement.Offered(_, var at) -> Optional.of(at);
        };
    }

    /** Whether an owner that has examined the state at that log index has not seen these terms. */
    public boolean hasChangedAfter(long index) {
        return changedAt().filter(at -> at > index).isPresent();
    }

    /**
     * Whether a claim on these terms may have run without asking the voters. That goes for an at-least-one
     * resource. Where no terms say what it was, an endless wait is the only trace of that.
     */
    public boolean mayNotHaveAsked() {
        return switch (agreement) {
            case Agreement.None _,Agreement.Inherited _ -> takeoverWait.isEndless();
            case Agreement.Offered _,Agreement.Confirmed _ -> wasUnbound;
        };
    }

    /** Offers terms at {@code index}. The others' side only grows. */
    public OwnerTerms offering(Terms wanted, boolean isUnbound, long index) {
        boolean isNothingToGain = takeoverWait.equals(wanted.takeoverWait()) && wasUnbound == isUnbound;
        boolean isCoveredByTheOpenOffer = agreement instanceof Agreement.Offered
                && (wasUnbound || !isUnbound);
        if (newest().equals(Optional.of(wanted)) && (isNothingToGain || isCoveredByTheOpenOffer)) {
            return this;
        }
        return new OwnerTerms(takeoverWait.orLonger(wanted.takeoverWait()),
                Durations.longer(grace, wanted.grace()), mayNotHaveAsked() || isUnbound,
                new Agreement.Offered(wanted, index));
    }

    /** The terms that a later incarnation takes over at {@code index}, with another wait. */
    public OwnerTerms inherited(Wait wait, long index) {
        return new OwnerTerms(wait, grace, wasUnbound,
                newest().<Agreement>map(terms -> new Agreement.Offered(terms, index))
                        .orElse(new Agreement.Inherited(index)));
    }

    public OwnerTerms withWait(Wait wait) {
        return new OwnerTerms(wait, grace, wasUnbound, agreement);
    }
}
