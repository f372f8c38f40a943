package org.quorate.policy;

import java.time.Instant;
import org.quorate.cib.Cib;
import org.quorate.policy.actions.Actions;
import org.quorate.policy.actions.ChangedDefinitions;
import org.quorate.policy.actions.Notifications;
import org.quorate.policy.actions.Probes;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.fencing.FencingActions;
import org.quorate.policy.input.Constraints;
import org.quorate.policy.input.Input;
import org.quorate.policy.ordering.InternalOrderings;
import org.quorate.policy.ordering.Orderings;
import org.quorate.policy.ordering.RemoteOrderings;
import org.quorate.policy.outcome.PlanAssembly;
import org.quorate.policy.placement.Assignment;
import org.quorate.policy.placement.Candidates;
import org.quorate.policy.placement.Health;
import org.quorate.policy.status.Status;

/** Decides what Pacemaker would do next. It takes a CIB and the time, and returns a plan. */
public final class Policy {

    private Policy() {}

    /** Reads configuration and status into a working set. It decides nothing yet. */
    public static Cluster read(Cib cib, Instant now) {
        var cluster = Input.read(cib, now);
        Status.read(cluster);
        return cluster;
    }

    /** Assigns each resource its node and role, but does not plan the actions. */
    public static Cluster place(Cib cib, Instant now) {
        var cluster = read(cib, now);
        Health.apply(cluster);
        Constraints.read(cluster);
        Candidates.apply(cluster);
        Assignment.assign(cluster);
        return cluster;
    }

    public static Plan decide(Cib cib, Instant now) {
        return decide(read(cib, now));
    }

    /** Decides on a working set from {@link #read}. The working set keeps the results of all phases. */
    public static Plan decide(Cluster cluster) {
        // Node health becomes locations, so it comes before locations are applied.
        Health.apply(cluster);
        // Constraints need the status: rules read transient attributes, and histories add instances.
        Constraints.read(cluster);
        // Each resource needs its own scores before colocations pass them on to others.
        Candidates.apply(cluster);
        // This follows ticket loss, which can unmanage a resource, and precedes the reordering of
        // clone instances by assignment.
        InternalOrderings.add(cluster);
        // Restarts and active monitors must exist before assignment, which blocks them if it finds no node.
        ChangedDefinitions.add(cluster);
        // All scores are known now. Every later phase needs the nodes and roles chosen here.
        Assignment.assign(cluster);
        // The address of a bundle's connection can depend on the node that its container just got.
        ChangedDefinitions.addToConnections(cluster);
        // An anonymous clone is probed through its assigned instance. Monitors are ordered after probes.
        Probes.add(cluster);
        // The actions are the difference between the current and the assigned nodes and roles.
        Actions.add(cluster);
        // This needs all actions on remote nodes, and can mark more nodes for fencing.
        RemoteOrderings.add(cluster);
        // All unclean nodes are known now, and so are the stops that their fencing implies.
        FencingActions.add(cluster);
        // Orderings name tasks, so they can become links only now that the actions exist.
        Orderings.apply(cluster);
        // Only changes that take place are notified, and the orderings have just decided which do.
        Notifications.add(cluster);
        // No action changes any more, so the graph and the summary can be built.
        return PlanAssembly.plan(cluster);
    }
}
