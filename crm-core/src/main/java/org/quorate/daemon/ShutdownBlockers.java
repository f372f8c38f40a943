package org.quorate.daemon;

import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;

/** Describes the resources that a leaving node still waits for. */
final class ShutdownBlockers {

    private ShutdownBlockers() {}

    static List<String> of(ClusterState state, NodeName node) {
        var lines = new ArrayList<String>();
        state.resources().forEach((id, status) -> {
            switch (status.on(node).activity()) {
                case Activity.StopFailed _ ->
                    lines.add(id + " could not be stopped; end it by hand, then: crm resource refresh " + id);
                case Activity.Active _,Activity.Failing _ -> lines.add(id + " still runs here");
                case Activity.Unknown _,Activity.Inactive _ -> {
                    // The resource does not delay the shutdown.
                }
            }
        });
        return lines.isEmpty() ? List.of("resources are still being moved away") : lines;
    }
}
