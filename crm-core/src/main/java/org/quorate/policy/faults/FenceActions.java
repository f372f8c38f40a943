package org.quorate.policy.faults;

import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Task;

/** Creates fencing and unfencing actions. Each node has at most one of each kind. */
public final class FenceActions {

    /** The meta attribute for the kind of fencing: {@code reboot}, {@code off} or {@code on}. */
    public static final String KIND = "stonith_action";

    public static final String REBOOT = "reboot";
    public static final String OFF = "off";
    public static final String ON = "on";

    /** Marks the fencing of a node that left the cluster unexpectedly. */
    public static final String LOST = "lost";

    private FenceActions() {}

    /**
     * The default fencing action for a node. It is optional until something requires it. {@code poweroff} is
     * an old name for off.
     */
    public static GraphAction of(Cluster cluster, Node node) {
        return of(cluster, node, switch (cluster.options().value("fencing-action")) {
            case OFF, "poweroff" -> OFF;
            default -> REBOOT;
        });
    }

    public static GraphAction of(Cluster cluster, Node node, String kind) {
        var key = Task.FENCE + "-" + node.name() + "-" + kind;
        var action = cluster.actions().named(null, Task.FENCE, 0, node, key);
        action.setMetaIfAbsent(KIND, kind);
        return action;
    }
}
