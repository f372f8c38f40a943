package org.quorate.policy.input;

import java.util.ArrayList;
import java.util.Comparator;
import org.quorate.policy.cluster.Cluster;

/** Reads the constraints. Rules also see the node attributes from the status section. */
public final class Constraints {

    private Constraints() {}

    public static void read(Cluster cluster) {
        var references = new References(cluster.cib());
        var names = new ResourceNames(cluster);
        var sets = new ConstraintSets(references, names);
        var locations = new LocationReader(cluster, references, names);
        var colocations = new ColocationReader(cluster, names, sets);
        var orders = new OrderReader(cluster, names, sets);
        var tickets = new TicketReader(cluster, references, names);
        var constraints = new ArrayList<>(cluster.cib().section("constraints").children());
        // Of two orders between the same actions only the first counts, and Serialize must hide none.
        constraints
                .sort(Comparator.comparing(each -> each.attribute("kind", "").equalsIgnoreCase("Serialize")));
        for (var constraint : constraints) {
            switch (constraint.name()) {
                case "rsc_location" -> locations.read(constraint);
                case "rsc_colocation" -> colocations.read(constraint);
                case "rsc_order" -> orders.read(constraint);
                case "rsc_ticket" -> tickets.read(constraint);
                default ->
                    cluster.warnings()
                            .add("<" + constraint.name() + "> is not a constraint; it has no effect");
            }
        }
    }
}
