package org.quorate.compare;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What Quorate is to achieve in an event. No goal is met by an outcome with harms.
 *
 * @param safe judges what became of the service, which can fail the comparison
 * @param alone judges Quorate's speed
 * @param beside judges Quorate's speed or cost, in the first argument, beside Pacemaker's
 */
record EventGoal(String words, Predicate<EventOutcome> safe, Predicate<EventOutcome> alone,
        BiPredicate<EventOutcome, EventOutcome> beside) {

    /** How a goal has turned out. Only safety fails the comparison; speed and cost can be lost. */
    enum Result {

        MET("met"), LOST("**lost**"), FAILED("**failed**");

        private final String words;

        Result(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    static final EventGoal SERVED = of("served again", _ -> true);
    static final EventGoal UNTOUCHED = of("untouched", EventGoal::isUntouched);
    static final EventGoal CLEAN = of("a clean end, nobody fenced",
            outcome -> outcome.fate() == EventOutcome.Fate.ENDED && outcome.fenced().isEmpty());

    static EventGoal of(String words, Predicate<EventOutcome> safe) {
        return new EventGoal(words, safe, _ -> true, (_, _) -> true);
    }

    /** Quorate's figure of that name is at most this time. */
    static EventGoal within(String words, String name, Duration limit) {
        return new EventGoal(words, _ -> true, ours -> ours.figure(name).value() <= Figure.of(limit).value(),
                (_, _) -> true);
    }

    static EventGoal untouchedWithin(Duration limit) {
        return new EventGoal("untouched, at most " + EventOutcome.seconds(limit), EventGoal::isUntouched,
                ours -> silence(ours).filter(silence -> silence.compareTo(limit) <= 0).isPresent(),
                (_, _) -> true);
    }

    static EventGoal shorterBy(int factor) {
        return new EventGoal(factor == 1 ? "shorter" : factor + " times shorter", _ -> true, _ -> true,
                (ours, theirs) -> silence(ours).flatMap(
                        our -> silence(theirs).filter(their -> our.multipliedBy(factor).compareTo(their) < 0))
                        .isPresent());
    }

    /** Quorate's figure of that name is at most a share of Pacemaker's. */
    static EventGoal budget(String words, String name, double share) {
        return new EventGoal(words, _ -> true, _ -> true,
                (ours, theirs) -> Double.isFinite(ours.figure(name).value())
                        && ours.figure(name).value() <= share * theirs.figure(name).value());
    }

    /** An outcome is null if that product has not played the event. */
    Result judge(@Nullable EventOutcome ours, @Nullable EventOutcome theirs) {
        if (ours == null || !ours.harms().isEmpty() || !safe.test(ours)) {
            return Result.FAILED;
        }
        return alone.test(ours) && (theirs == null || beside.test(ours, theirs)) ? Result.MET : Result.LOST;
    }

    private static boolean isUntouched(EventOutcome outcome) {
        return outcome.fate() == EventOutcome.Fate.SAME && outcome.fenced().isEmpty();
    }

    private static Optional<Duration> silence(EventOutcome outcome) {
        return Optional.ofNullable(outcome.silence());
    }
}
