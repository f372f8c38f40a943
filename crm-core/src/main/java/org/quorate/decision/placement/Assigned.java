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

/** What policy made of a CIB, as a value: the seat of each primitive, by its name. */
record Assigned(Map<String, Seat> seats) {

    private static final Seat NONE = new Seat(List.of(), Control.MANAGED, Map.of());

    /**
     * Where a primitive belongs.
     *
     * @param spots empty for nowhere; more than one for the instances of a clone alone
     * @param control whether policy leaves it alone
     * @param weights what made the score of each node that comes into question
     */
    record Seat(List<Spot> spots, Control control, Map<String, List<Weight.Part>> weights) {

        Seat {
            spots = List.copyOf(spots);
            weights = Collections.unmodifiableMap(new LinkedHashMap<>(weights));
        }

        Optional<NodeName> assignedTo() {
            return spots.stream().map(Spot::node).findFirst();
        }

        /** Empty where the node does not come into question. */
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
        return new Seat(primitive.assignedTo().map(Node::name).map(NodeName::new)
                .map(node -> new Spot(node, role(primitive))).stream().toList(),
                primitive.is(Flag.MANAGED) ? Control.MANAGED : Control.UNMANAGED, weights);
    }

    /** Of two instances of a clone. */
    private static Seat joined(Seat one, Seat other) {
        return new Seat(Stream.concat(one.spots().stream(), other.spots().stream()).toList(), one.control(),
                one.weights());
    }

    private static Role role(Primitive primitive) {
        return primitive.isNextRoleKnown() ? primitive.nextRole() : Role.STARTED;
    }

    Seat seat(ResourceId resource) {
        return seats.getOrDefault(resource.value(), NONE);
    }
}
