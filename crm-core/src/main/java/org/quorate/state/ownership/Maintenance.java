package org.quorate.state.ownership;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.BooleanWords;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.ResourceOptions;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.PossibleOwner;

/** Finds out whether the operator has told the cluster to leave a resource alone. */
public final class Maintenance {

    /** The node attribute that puts a node into maintenance. */
    static final String ATTRIBUTE = "maintenance";

    private Maintenance() {}

    /** Whether the resource is unmanaged, or it, the node or the cluster is in maintenance. */
    public static boolean leavesAlone(ClusterState state, ResourceOptions options, NodeName node) {
        return options.control() != Control.MANAGED || covers(state, node);
    }

    /** Whether the node or the whole cluster is in maintenance. */
    public static boolean covers(ClusterState state, NodeName node) {
        return OptionCatalog.isOn(state.configuration(), "maintenance-mode") || isOn(state, node);
    }

    /**
     * The resource that keeps a lost owner's terms unlimited: this one or one that must run with it, which is
     * still left alone. Fencing its node would end that too.
     */
    public static Optional<ResourceId> shielding(ClusterState state, EffectiveAttributes attributes,
            ResourceId id, PossibleOwner owner) {
        // The terms of an earlier incarnation stand still until its probe, while those of its family go on.
        boolean sharesTerms = !owner.incarnation().equals(state.incarnation(owner.node()))
                || owner.terms().newest().filter(terms -> terms.guard() == Guard.UNMANAGED).isPresent();
        var family = sharesTerms ? new Families(state.configuration()).of(id) : List.of(id);
        return family.stream().filter(member -> state.configuration().primitive(member)
                .filter(primitive -> leavesAlone(state, attributes.options(primitive), owner.node()))
                .isPresent())
                .findFirst();
    }

    private static boolean isOn(ClusterState state, NodeName node) {
        return Optional.ofNullable(state.nodes().get(node)).map(status -> status.attributes().get(ATTRIBUTE))
                .or(() -> state.configuration().node(node)
                        .map(entry -> entry.attributes().values().get(ATTRIBUTE)))
                .filter(BooleanWords::isTrue).isPresent();
    }

    /** Whether the operator has told the cluster to leave the node, or something on it, alone. */
    public static boolean shields(ClusterState state, NodeName node, Instant now) {
        var attributes = new EffectiveAttributes(state.configuration(), now);
        if (state.configuration().primitives().stream()
                .allMatch(one -> attributes.options(one).control() == Control.MANAGED)) {
            return covers(state, node);
        }
        return covers(state, node) || state.resources().entrySet().stream()
                .anyMatch(
                        each -> each.getValue().owners().stream().anyMatch(owner -> owner.node().equals(node)
                                && shielding(state, attributes, each.getKey(), owner).isPresent()));
    }
}
