package org.quorate.crmsh.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measured durations of one kind. The statistics need at least one. */
record Samples(List<Duration> all) {

    Samples {
        all = List.copyOf(all);
    }

    static Samples none() {
        return new Samples(List.of());
    }

    Samples and(Duration next) {
        var more = new ArrayList<>(all);
        more.add(next);
        return new Samples(more);
    }

    /** The median. For an even count it is the upper middle sample. */
    Duration median() {
        return all.stream().sorted().toList().get(all.size() / 2);
    }

    Duration worst() {
        return all.stream().max(Duration::compareTo).orElseThrow();
    }
}
