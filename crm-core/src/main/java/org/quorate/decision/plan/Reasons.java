package org.quorate.decision.plan;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.policy.Plan;
import org.quorate.state.Activity;
import org.quorate.state.Request;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Finds the reason for an action. It refines the reason from {@code policy} with facts that policy lacks: the
 * details of a failure, and the operator's requests.
 */
final class Reasons {

    private static final Pattern ACTION = Pattern.compile("(.+)_[a-z-]+_\\d+");

    private Reasons() {}

    static Reason of(Situation situation, Plan.Step step, Work work) {
        var planned = step.reason().orElseGet(() -> Reason.of(Reason.Kind.ORDER, "action",
                step.what().resource() + "_" + step.what().task()));
        if (work instanceof Work.Cancel cancel) {
            return Reason.of(planned.kind(), "resource", cancel.resource().value(), "operation",
                    cancel.key());
        }
        if (!(work instanceof Run run)) {
            return planned;
        }
        var resource = situation.resource(run.resource());
        return switch (planned.kind()) {
            case FAILED -> resource.filter(_ -> !isOfAnother(planned, run)).flatMap(Reasons::failure)
                    .orElseGet(() -> consequence(situation, planned, run));
            case NODE_STANDBY, NODE_LEAVING, NODE_LOST -> node(situation, planned);
            case NO_NODE, ORDER -> consequence(situation, planned, run);
            case COLOCATION -> Bindings.colocated(situation.configuration(), planned);
            case TOO_MANY -> resource.map(Reasons::tooMany).orElse(planned);
            case CHANGED -> resource.filter(view -> has(view, Request.Restart.class))
                    .map(_ -> Reason.of(Reason.Kind.RESTART, "resource", run.resource().value()))
                    .orElse(planned);
            case BETTER_NODE -> resource.flatMap(Reasons::move).orElse(only(planned, "from", "to"));
            case LOCATION -> resource.flatMap(Reasons::move).orElse(planned);
            case NOT_RUNNING -> resource.flatMap(Reasons::lostOwner).orElse(run.task() == Work.Task.PROMOTE
                    ? Reason.of(Reason.Kind.ROLE, "resource", run.resource().value())
                    : only(planned, "resource"));
            case WATCH -> Reason.of(Reason.Kind.WATCH, "resource", run.resource().value(), "operation",
                    run.key());
            default -> planned;
        };
    }

    private static boolean isOfAnother(Reason reason, Run run) {
        return !reason.facts().getOrDefault("resource", run.resource().value())
                .equals(run.resource().value());
    }

    /** Replaces a reason about another resource with the group or constraint that links the two. */
    private static Reason consequence(Situation situation, Reason planned, Run run) {
        var action = ACTION.matcher(planned.facts().getOrDefault("action", ""));
        var first = action.matches() ? action.group(1) : planned.facts().getOrDefault("resource", "");
        return ResourceId.isKnown(first) && !first.equals(run.resource().value())
                ? Bindings.between(situation.configuration(), new ResourceId(first), run.resource())
                        .orElse(planned)
                : planned;
    }

    /** The reason for the node's state: a request, or a failure on it. */
    private static Reason node(Situation situation, Reason planned) {
        var name = planned.facts().getOrDefault("node", "");
        return NodeName.isValid(name)
                ? situation.node(new NodeName(name)).map(NodeView::why)
                        .filter(why -> why.kind() == planned.kind()).orElse(planned)
                : planned;
    }

    private static Reason tooMany(ResourceView resource) {
        return Reason.of(Reason.Kind.TOO_MANY, "resource", resource.id().value(), "nodes",
                String.join(" ", resource.history().activeNodes().stream().map(NodeName::value).toList()));
    }

    private static Reason only(Reason reason, String... names) {
        var facts = new TreeMap<>(reason.facts());
        facts.keySet().retainAll(List.of(names));
        return new Reason(reason.kind(), facts);
    }

    private static boolean has(ResourceView resource, Class<? extends Request> kind) {
        return resource.requests().stream().anyMatch(kind::isInstance);
    }

    private static Optional<Reason> move(ResourceView resource) {
        return resource.requests().stream().filter(Request.Move.class::isInstance)
                .map(Request.Move.class::cast)
                .map(move -> Reason.of(Reason.Kind.MOVE, "to", move.to().value())).findFirst();
    }

    private static Optional<Reason> lostOwner(ResourceView resource) {
        return resource.history().status().owners().stream().filter(owner -> owner.isLost()).findFirst()
                .map(owner -> Reason.of(Reason.Kind.NODE_LOST, "node", owner.node().value()));
    }

    /** The failure that the resource is recovering from, with the exit code and the agent's message. */
    static Optional<Reason> failure(ResourceView resource) {
        for (var entry : resource.history().on().entrySet()) {
            if (resource.needsRecovery(entry.getValue())) {
                var key = failed(entry.getValue());
                var record = entry.getValue().known().operations().get(key);
                return Optional.of(record == null
                        ? Reason.of(Reason.Kind.FAILED, "node", entry.getKey().value(), "operation", key)
                        : Reason.of(Reason.Kind.FAILED, "node", entry.getKey().value(), "operation", key,
                                "exit", Integer.toString(record.exit()), "status", record.status().name(),
                                "why", record.exitReason()));
            }
        }
        return Optional.empty();
    }

    private static String failed(Observed observed) {
        return observed.activity() instanceof Activity.Failing(_, var key) ? key : "stop_0";
    }
}
