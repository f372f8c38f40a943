package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;

/** A failure of a recurring monitor that its node has not reported. */
final class MonitorFailure {

    private MonitorFailure() {}

    /** Empty if no monitor runs there. */
    static Optional<Command> of(ClusterState state, ResourceId resource, NodeName node, Instant now) {
        var status = state.nodes().get(node);
        return state.resource(resource).on(node).operations().entrySet().stream()
                .filter(last -> last.getKey().startsWith("monitor_") && !last.getKey().equals("monitor_0"))
                .findFirst().filter(_ -> status != null)
                .map(last -> new Command.MonitorChanged(node, Objects.requireNonNull(status).incarnation(),
                        resource,
                        last.getKey(), Integer.MAX_VALUE, new OpRecord(last.getValue().action(),
                                ExitCode.ERROR.number(), OpRecord.Status.DONE, now, Duration.ZERO, "supposed",
                                ""),
                        now));
    }
}
