package org.quorate.faults;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * One start of a resource and when it was seen running.
 *
 * @param from microseconds of CLOCK_MONOTONIC, which all nodes of a lab share
 */
record Running(String node, String resource, long from, long until) {

    /** One run for each start of a resource, from its first sign to its last. */
    static List<Running> of(List<Sign> signs) {
        return of(signs, Duration.ofDays(1));
    }

    /** Like {@link #of(List)}, but a longer gap between two signs ends a run. */
    static List<Running> of(List<Sign> signs, Duration gap) {
        var open = new LinkedHashMap<Sign, Running>();
        var runs = new ArrayList<Running>();
        for (var sign : signs.stream().sorted(Comparator.comparingLong(Sign::at)).toList()) {
            var before = open.get(sign.birth());
            if (before != null && sign.at() - before.until > Micros.of(gap)) {
                runs.add(before);
                before = null;
            }
            open.put(sign.birth(), new Running(sign.node(), sign.resource(),
                    before == null ? sign.at() : before.from, sign.at()));
        }
        runs.addAll(open.values());
        return runs;
    }

    /** Each pair of runs of one resource that have a moment in common, the earlier one first. */
    static List<Overlap> overlaps(List<Running> all) {
        var sorted = all.stream().sorted(Comparator.comparingLong(Running::from)).toList();
        var found = new ArrayList<Overlap>();
        for (int i = 0; i < sorted.size(); i++) {
            for (int j = i + 1; j < sorted.size() && sorted.get(j).from <= sorted.get(i).until; j++) {
                if (sorted.get(i).resource.equals(sorted.get(j).resource)) {
                    found.add(new Overlap(sorted.get(i), sorted.get(j)));
                }
            }
        }
        return found;
    }

    /** Two runs at the same time. */
    record Overlap(Running first, Running second) {

        long until() {
            return Math.min(first.until, second.until);
        }

        @Override
        public String toString() {
            return first + " and " + second + " for " + (until() - second.from) + " us";
        }
    }

    /** The longest gap before a process that started after {@code since}; empty if none started. */
    static Optional<Duration> silence(List<Running> all, long since) {
        long longest = -1;
        long until = Long.MAX_VALUE;
        for (var running : all.stream().sorted(Comparator.comparingLong(Running::from)).toList()) {
            if (running.from > since && until != Long.MAX_VALUE) {
                longest = Math.max(longest, running.from - until);
            }
            until = until == Long.MAX_VALUE ? running.until : Math.max(until, running.until);
        }
        return longest < 0 ? Optional.empty() : Optional.of(Duration.of(longest, ChronoUnit.MICROS));
    }

    @Override
    public String toString() {
        return resource + " on " + node + " [" + from + ", " + until + "]";
    }
}
