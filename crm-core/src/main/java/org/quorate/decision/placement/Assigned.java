package org.quorate.decision.placement;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Weight;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.decision.placement.Placement.Spot;

/** The assignments of policy as an immutable value, by name of the primitive. */
record Assigned(Map<String, Seat> seats) {

    private static final Seat NONE = new Seat(List.of(), Control.MANAGED, Map.of());

    /**
     * The assignment of a primitive.
     *
     * @param spots empty for nowhere; more than one only for a clone
     * @param control whether policy leaves it alone
     * @param weights the parts of the score of each candidate node
     */
    record Seat(List<Spot> spots, Control control, Map<String, List<Weight.Part>> weights) {

        Seat {
            spots = List.copyOf(spots);
            weights = Collections.unmodifiableMap(new LinkedHashMap<>(weights));
        }

        Optional<NodeName> assignedTo() {
            return spots.stream().map(Spot::node).findFirst();
        }

        /** Empty if the node is not a candidate. */
        Optional<List<Weight.Part>> parts(NodeName candidate) {
            return Optional.ofNullable(weights.get(candidate.value()));
        }
    }

    Assigned {
        seats = Collections.unmodifiableMap(new LinkedHashMap<>(seats));
    }

    static Assigned of(Cluster cluster) {
        var seats = new LinkedHashMap<String, Seat>();
        cluster.primitives().forEach(primitive -> seats.merge(
                primitive.top() instanceof Clone && !primitive.is(Flag.UNIQUE)
                        ? ScheduledResource.withoutNumber(primitive.id())
                        : primitive.id(),
                seat(primitive), Assigned::joined));
        return new Assigned(seats);
    }

    private static Seat seat(Primitive primitive) {
        var weights = new LinkedHashMap<String, List<Weight.Part>>();
        primitive.allowed().forEach((node, weight) -> weights.put(node.name(), weight.parts()));
        return new Seat(primitive.placement().assignedTo().map(Node::name).map(NodeName::new)
                .map(node -> new Spot(node, role(primitive))).stream().toList(),
                primitive.is(Flag.MANAGED) ? Control.MANAGED : Control.UNMANAGED, weights);
    }

    /** Merges the assignments of two clone instances. */
    private static Seat joined(Seat one, Seat other) {
        return new Seat(Stream.concat(one.spots().stream(), other.spots().stream()).toList(), one.control(),
                one.weights());
    }

    private static Role role(Primitive primitive) {
        return primitive.placement().isNextRoleKnown() ? primitive.placement().nextRole() : Role.STARTED;
    }

    Seat seat(ResourceId resource) {
        return seats.getOrDefault(resource.value(), NONE);
    }
}
