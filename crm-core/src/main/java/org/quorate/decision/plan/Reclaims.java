package org.quorate.decision.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.actions.Drafts;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.Definitions;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Operation;
import org.quorate.model.Role;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.rules.ResourceOptions.MultipleActive;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Lets the instance that stays claim its clients again, after an at-least-one resource ran twice
 * (docs/design/pair.md). The other one may have drawn them away, or taken a cloud's object that its stop
 * deletes. So the one that stays gets another start after that stop. It is not stopped for that.
 *
 * @param drafts the starts
 * @param edges these also keep a new monitor from finding the clients gone before that
 */
record Reclaims(List<Draft> drafts, List<Edge> edges) {

    static Reclaims of(Situation situation, List<Draft> planned) {
        var reclaims = new Reclaims(new ArrayList<>(), new ArrayList<>());
        var shared = situation.resources().values().stream()
                .filter(resource -> resource.options().exclusivity() == Exclusivity.AT_LEAST_ONE
                        && resource.options().recovery().multipleActive() == MultipleActive.STOP_UNEXPECTED
                        && situation.configuration().cloneOf(resource.id()).isEmpty())
                .toList();
        if (!shared.isEmpty()) {
            var drafts = new Drafts(planned);
            shared.forEach(resource -> reclaims.add(situation, resource, drafts.of(resource.id())));
        }
        return reclaims;
    }

    private void add(Situation situation, ResourceView resource, List<Draft> own) {
        var staying = staying(situation, resource, own);
        if (staying.isEmpty()) {
            return;
        }
        var node = staying.get();
        var last = new ArrayList<>(own.stream().filter(draft -> draft.work() instanceof Run run
                && !run.node().equals(node.name()) && (run.isProbe() || run.bringsDown())).toList());
        if (isOwed(situation, resource, node) && mayStart(situation, resource, node)) {
            var start = start(situation, resource, node);
            drafts.add(start);
            last.forEach(first -> edges.add(new Edge(first, start, Edge.Strength.CONSTRAINT)));
            last.add(start);
        }
        for (var monitor : own) {
            if (!monitor.isCarried() && monitor.work() instanceof Run run && run.isRecurring()
                    && run.node().equals(node.name())) {
                last.forEach(first -> edges.add(new Edge(first, monitor, Edge.Strength.CONSTRAINT)));
            }
        }
    }

    /** The only node that runs the resource, and on which the plan does not start or stop it. */
    private static Optional<NodeView> staying(Situation situation, ResourceView resource, List<Draft> own) {
        var nodes = resource.history().activeNodes().stream().filter(node -> own.stream()
                .noneMatch(draft -> Steps.changes(draft.work()) && draft.work().runsOn().equals(node)))
                .toList();
        return nodes.size() == 1 ? situation.node(nodes.getFirst()) : Optional.empty();
    }

    /** The start stays due when the DC decides again after the other instance has stopped. */
    private static boolean isOwed(Situation situation, ResourceView resource, NodeView node) {
        var progress = situation.state().progress();
        return resource.hasSurplusCopies()
                || resource.history().on(node.name()).filter(Observed::isFoundSecond).isPresent()
                || progress.transition().with(resource.id()).stream()
                        .anyMatch(action -> action.work() instanceof Run run && run.task() == Task.START
                                && action.work().isFor(node.name(), node.incarnation())
                                && action.reason().kind() == Reason.Kind.TOO_MANY
                                && !progress.hasEnded(action));
    }

    /** A start would hide a failure, or a changed definition, that still needs a restart. */
    private static boolean mayStart(Situation situation, ResourceView resource, NodeView node) {
        return node.availability() == Availability.AVAILABLE
                && resource.options().control() == Control.MANAGED
                && !situation.options().membership().maintenance()
                && resource.history().on(node.name()).filter(resource::needsRecovery).isEmpty()
                && !Definitions.stale(situation, resource, node).contains("start_0");
    }

    private static Draft start(Situation situation, ResourceView resource, NodeView node) {
        var timeout = situation.attributes().timeout(resource.primitive(),
                Operation.key(Task.START.word(), Duration.ZERO));
        return Draft.fresh(
                new Run(node.name(), node.incarnation(), resource.id(), Task.START, Duration.ZERO,
                        Role.STARTED, timeout),
                Reason.of(Reason.Kind.TOO_MANY, "resource", resource.id().value(), "stays",
                        node.name().value()));
    }
}
