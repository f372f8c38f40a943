package org.quorate.crmsh.lint;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Secrets;

/** The parameters of a primitive, regardless of rules. */
final class PlainParameters {

    private PlainParameters() {}

    static SortedMap<String, String> of(Primitive primitive) {
        var all = new TreeMap<String, String>();
        for (var set : primitive.params()) {
            all.putAll(set.values());
        }
        all.values().removeIf(Secrets::isSealed);
        return all;
    }

    static Problem problem(Primitive primitive, String parameter, String message) {
        return new Problem("primitive " + primitive.id() + " params " + parameter, message);
    }

    /** Whether any set has rules, so that its values depend on the time or the node. */
    static boolean isConditional(List<NvSet> sets) {
        return sets.stream().anyMatch(set -> !set.rules().isEmpty());
    }
}
