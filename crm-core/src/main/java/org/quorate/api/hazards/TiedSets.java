package org.quorate.api.hazards;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Score;
import org.quorate.rules.DateRules;

/**
 * Warns of a value that sets of the same score give differently, because Pacemaker would take another one.
 */
public final class TiedSets {

    private TiedSets() {}

    public static List<Problem> warnings(Configuration configuration) {
        var found = new ArrayList<Problem>();
        check("rsc_defaults", configuration.rscDefaults(), found);
        check("op_defaults", configuration.opDefaults(), found);
        for (var resource : configuration.resources()) {
            DateRules.sets(resource).forEach(sets -> check("resource " + resource.id(), sets, found));
        }
        return found;
    }

    /** Two sets with rules may never apply together, so one of the two must have none. */
    private static void check(String owner, List<NvSet> sets, List<Problem> found) {
        var plain = new HashMap<Map.Entry<Score, String>, String>();
        sets.stream().filter(set -> set.rules().isEmpty()).forEach(set -> set.values()
                .forEach((name, value) -> plain.putIfAbsent(Map.entry(set.score(), name), value)));
        var tied = new TreeSet<String>();
        sets.forEach(set -> set.values().forEach((name, value) -> {
            if (!plain.getOrDefault(Map.entry(set.score(), name), value).equals(value)) {
                tied.add(name);
            }
        }));
        tied.forEach(name -> found.add(new Problem(owner, "sets of the same score give " + name
                + " different values; the first counts here, and the last in Pacemaker."
                + " Remove one, or give a set a higher score")));
    }
}
