package org.quorate.rules;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.quorate.model.NvSet;

/** Evaluates sets of name-value pairs, for the daemon and for {@code policy} alike. */
public final class AttributeSets {

    /** This value counts as not set. */
    private static final String AS_DEFAULT = "#default";

    private AttributeSets() {}

    /** Adds what one owner's sets give for the names that are not yet in the map. */
    public static void fill(Map<String, String> values, List<NvSet> sets, Facts facts, ZonedDateTime now) {
        for (var set : NvSet.strongestFirst(sets)) {
            if (set.rules().isEmpty()
                    || set.rules().stream().anyMatch(rule -> Rules.holds(rule, facts, now))) {
                set.values().forEach((name, value) -> {
                    if (!value.equals(AS_DEFAULT)) {
                        values.putIfAbsent(name, value);
                    }
                });
            }
        }
    }
}
