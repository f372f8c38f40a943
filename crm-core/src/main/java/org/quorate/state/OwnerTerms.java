package org.quorate.state;

import static org.quorate.model.text.Durations.longer;

import java.time.Duration;
import java.util.Optional;

/**
 * The terms of one possible owner, from both sides. The owner obeys the newest terms that it has applied.
 * Nobody knows which those are until it confirms them, so the others are bound by the longest since then.
 *
 * @param takeoverWait the longest wait of all terms that the owner may obey
 * @param grace the longest grace of those terms
 * @param wasUnbound whether the resource may be at-least-one for the owner, whose claim then asks no voter
 * @param newest empty without graces, and for a resource that was just found running
 * @param changedAt the log index of the last change of the terms; 0 once the owner has confirmed them
 * @param silence for a lost owner, for how long a member with a lease has known of the loss
 * @param isForfeited whether a claim elsewhere or a fencing was adopted, so that it is never given back
 */
public record OwnerTerms(Duration takeoverWait, Duration grace, boolean wasUnbound, Optional<Terms> newest,
        long changedAt, Duration silence, boolean isForfeited) {

    public OwnerTerms {
        takeoverWait = takeoverWait.compareTo(PossibleOwner.FOR_EVER) < 0
                ? takeoverWait
                : PossibleOwner.FOR_EVER;
    }

    /** The terms of a cluster without graces. */
    public static OwnerTerms waiting(Duration takeoverWait) {
        return new OwnerTerms(takeoverWait, Duration.ZERO, false, Optional.empty(), 0, Duration.ZERO, false);
    }

    /** Terms that the owner is known to obey, or learns of with its claim. */
    public static OwnerTerms agreed(Terms terms, boolean isUnbound) {
        return new OwnerTerms(terms.takeoverWait(), terms.grace(), isUnbound, Optional.of(terms), 0,
                Duration.ZERO, false);
    }

    /** Whether the owner has yet to confirm its terms, in a cluster with graces. */
    public boolean isUnconfirmed() {
        return changedAt > 0 || newest.isEmpty();
    }

    boolean isEndless() {
        return takeoverWait.equals(PossibleOwner.FOR_EVER);
    }

    /** Whether a claim on these terms may have run without asking the voters. */
    public boolean mayNotHaveAsked() {
        return newest.isEmpty() ? isEndless() : wasUnbound;
    }

    /** Offers other terms at {@code index}. The others' side only grows. */
    public OwnerTerms offering(Terms wanted, boolean isUnbound, long index) {
        boolean isSettled = takeoverWait.equals(wanted.takeoverWait()) && wasUnbound == isUnbound;
        if (newest.equals(Optional.of(wanted))
                && (isSettled || (changedAt > 0 && (wasUnbound || !isUnbound)))) {
            return this;
        }
        return new OwnerTerms(longer(takeoverWait, wanted.takeoverWait()), longer(grace, wanted.grace()),
                mayNotHaveAsked() || isUnbound, Optional.of(wanted), index, silence, isForfeited);
    }

    /** The terms that a later incarnation takes over at {@code index}, with another wait. */
    public OwnerTerms inherited(Duration wait, long index) {
        return new OwnerTerms(wait, grace, wasUnbound, newest, index, Duration.ZERO, isForfeited);
    }

    OwnerTerms withWait(Duration wait) {
        return new OwnerTerms(wait, grace, wasUnbound, newest, changedAt, silence, isForfeited);
    }

    public OwnerTerms withSilence(Duration changed) {
        return new OwnerTerms(takeoverWait, grace, wasUnbound, newest, changedAt, changed, isForfeited);
    }

    public OwnerTerms unforfeited() {
        return new OwnerTerms(takeoverWait, grace, wasUnbound, newest, changedAt, silence, false);
    }

    public OwnerTerms forfeited() {
        return new OwnerTerms(takeoverWait, grace, wasUnbound, newest, changedAt, silence, true);
    }
}
