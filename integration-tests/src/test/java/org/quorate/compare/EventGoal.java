package org.quorate.compare;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * What Quorate must achieve in an event. No goal is met by an outcome with harms.
 *
 * @param beside judges Quorate's outcome, the first argument, beside Pacemaker's
 */
record EventGoal(String words, Predicate<EventOutcome> alone,
        BiPredicate<EventOutcome, EventOutcome> beside) {

    static final EventGoal SERVED = of("served again", _ -> true);
    static final EventGoal UNTOUCHED = of("untouched", EventGoal::isUntouched);
    static final EventGoal CLEAN = of("a clean end, nobody fenced",
            outcome -> outcome.fate() == EventOutcome.Fate.ENDED && outcome.fenced().isEmpty());

    static EventGoal of(String words, Predicate<EventOutcome> test) {
        return new EventGoal(words, test, (_, _) -> true);
    }

    static EventGoal untouchedWithin(Duration limit) {
        return of("untouched, at most " + EventOutcome.seconds(limit), outcome -> isUntouched(outcome)
                && silence(outcome).filter(silence -> silence.compareTo(limit) <= 0).isPresent());
    }

    static EventGoal shorterBy(int factor) {
        return new EventGoal(factor == 1 ? "shorter" : factor + " times shorter", _ -> true,
                (ours, theirs) -> silence(ours).flatMap(
                        our -> silence(theirs).filter(their -> our.multipliedBy(factor).compareTo(their) < 0))
                        .isPresent());
    }

    /** Quorate's figure of that name is at most a share of Pacemaker's. */
    static EventGoal budget(String words, String name, double share) {
        return new EventGoal(words, _ -> true,
                (ours, theirs) -> Double.isFinite(ours.figure(name).value())
                        && ours.figure(name).value() <= share * theirs.figure(name).value());
    }

    boolean isMetBy(EventOutcome ours) {
        return ours.harms().isEmpty() && alone.test(ours);
    }

    private static boolean isUntouched(EventOutcome outcome) {
        return outcome.fate() == EventOutcome.Fate.SAME && outcome.fenced().isEmpty();
    }

    private static Optional<Duration> silence(EventOutcome outcome) {
        return Optional.ofNullable(outcome.silence());
    }
}
