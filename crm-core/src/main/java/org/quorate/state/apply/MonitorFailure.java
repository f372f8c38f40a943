package org.quorate.state.apply;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;

/** A failure of a recurring monitor that the monitor itself has not reported. */
public final class MonitorFailure {

    private MonitorFailure() {}

    /**
     * Empty if no monitor runs there. The command takes the number of the monitor's next change. The log
     * ignores that one, which can only be a failure too, unless the monitor has failed already.
     */
    public static Optional<Command> of(ClusterState state, ResourceId resource, NodeName node, String why,
            Instant now) {
        var status = state.nodes().get(node);
        if (status == null) {
            return Optional.empty();
        }
        return state.resource(resource).on(node).operations().entrySet().stream()
                .filter(last -> last.getKey().startsWith("monitor_") && !last.getKey().equals("monitor_0"))
                .findFirst().map(last -> {
                    var result = new OpRecord(last.getValue().action(), ExitCode.ERROR.number(),
                            OpRecord.Status.DONE, now, Duration.ZERO, why, "");
                    return new Command.MonitorChanged(node, status.incarnation(), resource, last.getKey(),
                            MonitorResults.lastSequence(state, node, resource, last.getKey()) + 1, result,
                            now);
                });
    }
}
