package org.quorate.api.routes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Gatherers;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Objection;
import org.quorate.api.control.ClusterControl;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.decision.Inquiries;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;

/** Validates a configuration with the agents of every node that could run each resource. */
final class NodeAgentValidation {

    /** The number of calls that fit into one log entry, with their answer. */
    private static final int CALLS_AT_ONCE = 100;

    private final ClusterControl control;
    private final Inquiries inquiries;
    private final Set<Problem> problems = new LinkedHashSet<>();
    private final Set<Problem> warnings = new LinkedHashSet<>();

    /**
     * Resources that fail validation on a node where they run well. Their validation failures on other nodes
     * therefore prove nothing.
     */
    private final Set<String> doubted = new HashSet<>();

    private record Asked(NodeName node, CompletionStage<Optional<List<Objection>>> answer) {}

    private NodeAgentValidation(ClusterControl control, Inquiries inquiries) {
        this.control = control;
        this.inquiries = inquiries;
    }

    /** Adds the nodes' findings about new and changed primitives to the known findings. */
    static Verified of(ClusterControl control, Configuration before, Configuration after,
            Verified known, Instant now) {
        var examination = new NodeAgentValidation(control, new Inquiries(control.state(), after, now));
        examination.problems.addAll(known.problems());
        examination.warnings.addAll(known.warnings());
        var asked = new ArrayList<Asked>();
        examination.inquiries.of(after.primitives().stream()
                .filter(primitive -> !before.primitive(primitive.id()).equals(Optional.of(primitive)))
                .toList())
                .forEach((node, calls) -> asked.addAll(examination.ask(node, calls)));
        asked.forEach(one -> examination.doubt(one, after));
        asked.forEach(examination::hear);
        return new Verified(List.copyOf(examination.problems),
                List.copyOf(examination.warnings));
    }

    private List<Asked> ask(NodeName node, List<AgentCall> calls) {
        var status = control.state().nodes().get(node);
        boolean isOther = !node.equals(control.view().node());
        if (status == null || !status.isMember() || (isOther && !control.view().quorum().isQuorate())) {
            unasked(node, "it cannot be reached");
            return List.of();
        }
        return calls.stream().gather(Gatherers.windowFixed(CALLS_AT_ONCE))
                .map(some -> new Asked(node, control.inquire(status.life(), some))).toList();
    }

    private void unasked(NodeName node, String why) {
        warnings.add(new Problem("node " + node, "its agents are not verified: " + why));
    }

    private void doubt(Asked asked, Configuration after) {
        var state = control.state();
        asked.answer().toCompletableFuture().join().orElse(List.of()).stream()
                .map(objection -> new ResourceId(objection.resource()))
                .filter(id -> state.resource(id).on(asked.node()).activity() instanceof Activity.Active
                        && state.configuration().primitive(id).equals(after.primitive(id)))
                .forEach(id -> doubted.add(id.value()));
    }

    private void hear(Asked asked) {
        asked.answer().toCompletableFuture().join().ifPresentOrElse(
                objections -> objections.forEach(objection -> note(asked.node(), objection)),
                () -> unasked(asked.node(), "it did not answer"));
    }

    private void note(NodeName node, Objection objection) {
        var path = "primitive " + objection.resource();
        var what = "on " + node + ": " + objection.why();
        var keepOff = ", or keep it off that node with a location of -inf";
        switch (objection.kind()) {
            case NO_AGENT -> problems.add(new Problem(path, what + "; install it there" + keepOff));
            case UNANSWERED -> warnings.add(new Problem(path, "not verified " + what));
            case INVALID -> {
                if (doubted.contains(objection.resource())) {
                    warnings.add(new Problem(path, what + "; it runs anyway"));
                } else if (inquiries.startsAfterOthers(new ResourceId(objection.resource()))) {
                    warnings.add(
                            new Problem(path,
                                    what + "; fix that, unless a resource that starts earlier provides it"));
                } else {
                    problems.add(new Problem(path, what + "; mend that" + keepOff));
                }
            }
        }
    }
}
