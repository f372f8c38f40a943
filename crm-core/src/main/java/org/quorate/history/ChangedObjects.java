package org.quorate.history;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.Configuration;

/** Names the objects in which two configurations differ. */
public final class ChangedObjects {

    private ChangedObjects() {}

    /** Sorted: the ids of nodes, resources and constraints, and the keywords of other sections. */
    public static List<String> between(Configuration before, Configuration after) {
        var ids = new TreeSet<String>();
        differing(before.nodes(), after.nodes()).forEach(node -> ids.add(node.name().value()));
        differing(before.resources(), after.resources()).forEach(each -> ids.add(each.id().value()));
        differing(before.constraints(), after.constraints()).forEach(each -> ids.add(each.id().value()));
        differing(before.properties(), after.properties()).forEach(_ -> ids.add("property"));
        differing(before.rscDefaults(), after.rscDefaults()).forEach(_ -> ids.add("rsc_defaults"));
        differing(before.opDefaults(), after.opDefaults()).forEach(_ -> ids.add("op_defaults"));
        differing(before.fencing(), after.fencing()).forEach(_ -> ids.add("fencing_topology"));
        differing(before.extras().elements(), after.extras().elements())
                .forEach(element -> ids.add(element.name()));
        return List.copyOf(ids);
    }

    private static <T> Set<T> differing(List<T> before, List<T> after) {
        var differing = new HashSet<>(before);
        for (var each : new HashSet<>(after)) {
            if (!differing.remove(each)) {
                differing.add(each);
            }
        }
        return differing;
    }
}
