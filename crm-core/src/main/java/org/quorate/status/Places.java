package org.quorate.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ResourceOnNode;
import org.quorate.status.ResourceLine.Health;
import org.quorate.status.ResourceLine.Place;

/** Where a primitive runs, in which role and how well. Every view of the cluster takes that from here. */
public final class Places {

    private static final List<String> BEGINNINGS = List.of("promote_0", "start_0", "monitor_0");

    private Places() {}

    /**
     * The places, by node.
     *
     * @param isLastKnown whether what is known of a node may be out of date
     */
    public static List<Place> of(ClusterState state, ResourceId primitive, Predicate<NodeName> isLastKnown) {
        var places = new ArrayList<Place>();
        state.resource(primitive).nodes().forEach((node, known) -> {
            var role = switch (known.activity()) {
                case Activity.Unknown _,Activity.Inactive _ -> Role.STOPPED;
                case Activity.Active(var active) -> active;
                case Activity.Failing(var failing, _) -> failing;
                case Activity.StopFailed(var left) -> left;
            };
            var health = known.activity() instanceof Activity.StopFailed
                    ? Health.STOP_FAILED
                    : known.activity() instanceof Activity.Failing ? Health.FAILING : Health.SOUND;
            if (role != Role.STOPPED || health == Health.STOP_FAILED) {
                places.add(new Place(node.value(), role, health, since(known), isLastKnown.test(node)));
            }
        });
        return places;
    }

    private static Optional<Instant> since(ResourceOnNode known) {
        for (var key : BEGINNINGS) {
            var last = known.operations().get(key);
            if (last != null) {
                return Optional.of(last.at());
            }
        }
        return Optional.empty();
    }
}
