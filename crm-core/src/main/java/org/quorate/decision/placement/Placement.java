package org.quorate.decision.placement;

import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.work.Reason;

/**
 * Where a resource should run.
 *
 * @param choice the chosen nodes, if any
 * @param candidates all nodes that can run resources, best first
 */
public record Placement(ResourceId resource, Choice choice, List<Candidate> candidates) {

    public Placement {
        candidates = List.copyOf(candidates);
    }

    /** The chosen placement, with its reasons. */
    public sealed interface Choice {

        List<Reason> reasons();

        /** Run on this node. */
        record On(NodeName node, List<Reason> reasons) implements Choice {

            public On {
                reasons = List.copyOf(reasons);
            }
        }

        /** An instance on each of these nodes. */
        record OnEach(List<Spot> spots, List<Reason> reasons) implements Choice {

            public OnEach {
                spots = List.copyOf(spots);
                reasons = List.copyOf(reasons);
            }
        }

        /** Run nowhere. */
        record Nowhere(List<Reason> reasons) implements Choice {

            public Nowhere {
                reasons = List.copyOf(reasons);
            }
        }

        /** Leave the resource as it is. */
        record Untouched(List<NodeName> nodes, List<Reason> reasons) implements Choice {

            public Untouched {
                nodes = List.copyOf(nodes);
                reasons = List.copyOf(reasons);
            }
        }
    }

    /** A node and the role there. */
    public record Spot(NodeName node, Role role) {}

    public Optional<NodeName> node() {
        return switch (choice) {
            case Choice.On(var node, _) -> Optional.of(node);
            case Choice.OnEach(var spots, _) -> spots.stream().map(Spot::node).findFirst();
            case Choice.Nowhere _ -> Optional.empty();
            case Choice.Untouched(var nodes, _) -> nodes.stream().findFirst();
        };
    }
}
