package org.quorate.node;

import java.util.Optional;
import org.quorate.decision.fencing.PowerQuestions;
import org.quorate.membership.NodeName;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Silence;
import org.quorate.state.ownership.Graces;

/** Ends the graces of a lost node early if its fence devices report that it is off. */
final class PowerChecks {

    private PowerChecks() {}

    /**
     * Asks once for each loss, when it is applied. A new daemon that is still reading the log asks nothing.
     */
    static void ask(NodeStep step, ClusterState before) {
        var after = step.cluster();
        if (!(step.state.phase() instanceof Phase.In)) {
            return;
        }
        after.nodes().forEach((node, status) -> {
            if (status.presence() == NodeStatus.Presence.LOST
                    && status.changedAt() > before.position().index()
                    && Graces.protects(after, node)
                    && PowerQuestions.asker(after, node, step.now.wall()).equals(Optional.of(step.self()))) {
                PowerQuestions.of(after, step.self(), node, step.now.wall())
                        .forEach(question -> step.add(new NodeEffect.AskPower(question, status.changedAt())));
            }
        });
    }

    /** The log ignores the answer if that absence has ended. */
    static void foundOff(NodeStep step, NodeEffect.AskPower asked) {
        if (step.state.phase() instanceof Phase.In) {
            step.submit(new Command.SilenceNoted(new NodeName(asked.question().target()), asked.since(),
                    Silence.switchedOff(), step.now.wall()));
        }
    }
}
