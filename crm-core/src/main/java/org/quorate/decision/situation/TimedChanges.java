package org.quorate.decision.situation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.DateRules;
import org.quorate.state.Activity;
import org.quorate.state.Attributes;
import org.quorate.state.Refusals;
import org.quorate.state.Request;
import org.quorate.state.ownership.Locks;

/**
 * Finds the changes that time alone causes. Failures expire, pauses, moves and shutdown locks end, dampened
 * attributes take effect, and date rules change their result.
 */
public final class TimedChanges {

    private TimedChanges() {}

    /** The next instant at which a decision may change with nothing else happening. */
    public static Instant next(Situation situation) {
        var next = earlier(Attributes.nextChange(situation.state(), situation.now()), ofDates(situation),
                situation.now());
        for (var resource : situation.resources().values()) {
            for (var request : resource.requests()) {
                if (request instanceof Request.Move(_, _, var until)) {
                    next = earlier(next, until, situation.now());
                } else if (request instanceof Request.Lock lock) {
                    next = earlier(next, Locks.end(situation.configuration(), lock), situation.now());
                }
            }
            for (var observed : resource.history().on().values()) {
                next = earlier(next, RecoveryPause.of(resource, observed, situation.now())
                        .map(RecoveryPause::end).orElse(Instant.MAX), situation.now());
                next = earlier(next, Refusals.ofProbe(observed.known())
                        .map(probe -> RefusedProbes.expiry(resource, probe)).orElse(Instant.MAX),
                        situation.now());
                var expiry = FailureHistory.expiry(observed.failures(), resource.options().recovery());
                if (expiry.isPresent()) {
                    next = earlier(next, expiry.get(), situation.now());
                }
            }
        }
        return next;
    }

    /** The clock may be reset, so the wait for a date is limited to cluster-recheck-interval. */
    private static Instant ofDates(Situation situation) {
        var next = DateRules.nextChange(situation.configuration(), situation.now());
        if (next.equals(Instant.MAX)) {
            return next;
        }
        return earlier(next, situation.now().plus(recheck(situation)), situation.now());
    }

    /** The option cluster-recheck-interval; a day if it is turned off. */
    private static Duration recheck(Situation situation) {
        return Durations.parse(OptionCatalog.property(situation.configuration(), "cluster-recheck-interval"))
                .filter(Duration::isPositive).orElse(Duration.ofDays(1));
    }

    private static Instant earlier(Instant one, Instant other, Instant now) {
        return other.isAfter(now) && other.isBefore(one) ? other : one;
    }

    /** The resources and nodes where all failures have expired and no recovery is pending. */
    public static List<ExpiredFailures> expired(Situation situation) {
        var result = new ArrayList<ExpiredFailures>();
        for (var resource : situation.resources().values()) {
            resource.history().on().forEach((node, observed) -> {
                var all = observed.known().failures();
                if (!all.isEmpty() && observed.failures().isEmpty()
                        && isHealthy(observed.known().activity())) {
                    all.values().stream().map(f -> f.at()).max(Instant::compareTo)
                            .ifPresent(last -> result.add(new ExpiredFailures(resource.id(), node, last)));
                }
            });
        }
        return result;
    }

    private static boolean isHealthy(Activity activity) {
        return activity instanceof Activity.Active || activity instanceof Activity.Inactive;
    }
}
