package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.DataPosition;
import org.quorate.model.text.Suggestion;
import org.quorate.state.Applied;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Progress;
import org.quorate.state.RuleChange;

/** Applies membership changes: a node joins, leaves, or is lost, fenced or confirmed dead. */
public final class Presences {

    private Presences() {}

    public static Applied joined(ClusterState state, Command.NodeJoined joined) {
        var known = state.nodes().get(joined.node());
        if (known != null && known.life().equals(joined.life())
                && known.incarnation().equals(joined.incarnation())) {
            return Applied.duplicate(state);
        }
        if (!state.voters().allow(joined.node())) {
            return Applied.refused(state, "node " + joined.node(),
                    "is not among the voters " + state.voters().names() + "; add it with crm cluster add");
        }
        var next = known == null ? 1 : known.incarnation().value() + 1;
        if (joined.incarnation().value() != next) {
            return Applied.refused(state, "node " + joined.node(),
                    "the next incarnation is " + next + ", not " + joined.incarnation());
        }
        var needed = LevelInUse.of(state);
        if (joined.traits().featureLevel() < needed) {
            return Applied.refused(state, "node " + joined.node(),
                    "runs a version that does not understand what is configured (feature level "
                            + joined.traits().featureLevel() + ", and " + needed + " is in use): upgrade it");
        }
        if (Witnesses.isBarred(state, joined.node(), joined.traits().boot())) {
            return Applied.refused(state, "node " + joined.node(), "is being fenced");
        }
        var index = state.position().index();
        var traits = joined.traits().with(Witnesses.afterJoin(state, joined));
        var after = known == null ? state : over(state, known, joined);
        return Applied.relevant(after.with(joined.node(), new NodeStatus(joined.incarnation(), joined.life(),
                Presence.MEMBER, traits, lasting(state, joined), joined.at(), index,
                TakeoverWaits.takeoverWait(state))));
    }

    /**
     * The data positions are kept for the next incarnation, because the data on disk survives. A node that
     * may get resources back keeps all but a request for fencing: promotion scores decide where they may
     * stay.
     */
    private static SortedMap<String, String> lasting(ClusterState state, Command.NodeJoined joined) {
        var lasting = new TreeMap<String, String>();
        var known = state.nodes().get(joined.node());
        if (known != null && RuleChange.LOCKS.isInForce(state)) {
            lasting.putAll(known.attributes());
            boolean comesBack = ((RuleChange.GRACES.isInForce(state) && Owners.has(state, joined.node()))
                    || mayRunAReplica(state, known))
                    && !joined.traits().boot().differsFrom(known.traits().boot());
            lasting.keySet().removeIf(
                    name -> comesBack ? name.equals("terminate") : !name.startsWith(DataPosition.ATTRIBUTE));
        }
        return lasting;
    }

    /**
     * An unpromoted instance owns nothing, and runs on while its node is silent. Many agents set its score
     * only when it starts, so without the old one it could never be promoted.
     */
    private static boolean mayRunAReplica(ClusterState state, NodeStatus known) {
        return RuleChange.EVIDENCE.isInForce(state)
                && (known.isMember() || known.presence() == Presence.LOST)
                && known.attributes().keySet().stream().anyMatch(name -> name.startsWith("master-"));
    }

    /**
     * Ends the previous incarnation. If the machine has rebooted since, its resources have ended too. The
     * voters have listened for the old boot before they let the new one join.
     */
    private static ClusterState over(ClusterState state, NodeStatus known, Command.NodeJoined joined) {
        var after = Owners.after(gone(state, joined.node(), known.incarnation()), Owners.on(joined.node()),
                new OwnerMachine.Rejoined());
        if (RuleChange.EVIDENCE.isInForce(state)) {
            after = joined.traits().boot().hasOtherIdThan(known.traits().boot())
                    ? FormerOwners.noted(after, joined.node())
                    : Plugs.afterJoin(after, known, joined);
        }
        return joined.traits().boot().differsFrom(known.traits().boot())
                ? Owners.after(after, Owners.on(joined.node()), new OwnerMachine.Rebooted())
                : after;
    }

    public static Applied lost(ClusterState state, Command.NodeLost lost) {
        var known = state.nodes().get(lost.node());
        if (known == null || !known.incarnation().equals(lost.incarnation()) || !known.isMember()) {
            return Applied.duplicate(state);
        }
        var after = gone(state, lost.node(), lost.incarnation());
        return Applied.relevant(after.with(lost.node(),
                known.withPresence(Presence.LOST, lost.at(), state.position().index())));
    }

    public static Applied leaving(ClusterState state, Command.NodeLeaving leaving) {
        var known = state.nodes().get(leaving.node());
        if (known == null || !known.incarnation().equals(leaving.incarnation())
                || known.presence() != Presence.MEMBER) {
            return Applied.duplicate(state);
        }
        return Applied.relevant(Locks.locked(state, leaving).with(leaving.node(),
                known.withPresence(Presence.LEAVING, leaving.at(), state.position().index())));
    }

    /**
     * A takeover must also wait for the restart window, because the guardian leaves the resources running
     * that long.
     */
    public static Applied restarting(ClusterState state, Command.NodeRestarting restarting) {
        var known = state.nodes().get(restarting.node());
        if (known == null || !known.incarnation().equals(restarting.incarnation())
                || known.presence() != Presence.MEMBER) {
            return Applied.duplicate(state);
        }
        var after = TakeoverWaits.prolonged(state, restarting.node(), restarting.incarnation(),
                restarting.window());
        return Applied.relevant(Witnesses.prolonged(after.with(restarting.node(),
                known.withPresence(Presence.RESTARTING, restarting.at(), state.position().index()))));
    }

    /**
     * The node reports that nothing runs on it but what the cluster leaves alone. It starts nothing later,
     * because no start is adopted for a leaving node. The report covers only this incarnation. A resource
     * that an earlier one left, and that was not probed, may still run.
     */
    public static Applied left(ClusterState state, Command.NodeLeft left) {
        var known = state.nodes().get(left.node());
        if (known == null || !known.incarnation().equals(left.incarnation())
                || known.presence() != Presence.LEAVING) {
            return Applied.duplicate(state);
        }
        var after = gone(Owners.left(state, left.node(), left.incarnation()), left.node(),
                left.incarnation());
        return Applied.relevant(after.with(left.node(),
                known.withPresence(Presence.LEFT, left.at(), state.position().index())));
    }

    public static Applied confirmedDead(ClusterState state, Command.ConfirmDead dead) {
        var known = state.nodes().get(dead.node());
        if (known == null) {
            return Applied.refused(state, "node " + dead.node(), unknown(state, dead.node()));
        }
        if (known.incarnation().compareTo(dead.incarnation()) > 0) {
            return Applied.refused(state, "node " + dead.node(), "has joined again since: incarnation "
                    + known.incarnation() + ", and it was incarnation " + dead.incarnation()
                    + " that was confirmed dead");
        }
        return switch (known.presence()) {
            case MEMBER, LEAVING, RESTARTING -> Applied.refused(state, "node " + dead.node(),
                    "is a member of the cluster and alive; only a lost node can be confirmed dead");
            case LEFT, FENCED -> Owners.has(state, dead.node())
                    ? confirmed(state, dead, known)
                    : Applied.duplicate(state);
            case LOST -> confirmed(state, dead, known);
        };
    }

    private static Applied confirmed(ClusterState state, Command.ConfirmDead dead, NodeStatus known) {
        return Applied.relevant(fenced(state, dead.node(), known, new Fencing(dead.node(),
                "confirmed by " + dead.origin().user(), Progress.Ending.SUCCEEDED, dead.at())));
    }

    /**
     * A command that names its incarnation does not invalidate transitions. Agents write attributes all the
     * time, and the DC decides again after a change anyway.
     */
    public static Applied attributes(ClusterState state, Command.SetAttributes set) {
        var known = state.nodes().get(set.node());
        if (known == null) {
            return Applied.refused(state, "node " + set.node(), unknown(state, set.node()));
        }
        var isOfAnyLife = set.incarnation().equals(Command.WHATEVER);
        var isThere = known.isMember() || known.presence() == Presence.LOST;
        if (!isOfAnyLife && !(isThere && known.incarnation().equals(set.incarnation()))) {
            return Applied.refused(state, "node " + set.node(), "incarnation " + set.incarnation()
                    + " has ended, so its transient attributes cannot be set");
        }
        var changed = Attributes.after(state, known, set);
        if (changed.equals(known.attributes())) {
            return Applied.noted(state);
        }
        if (!isOfAnyLife && changed.size() > NodeStatus.MOST_ATTRIBUTES) {
            return Applied.refused(state, "node " + set.node(),
                    "has " + NodeStatus.MOST_ATTRIBUTES + " transient attributes, which is the limit");
        }
        var after = state.with(set.node(), known.withAttributes(changed));
        return isOfAnyLife ? Applied.relevant(after) : Applied.noted(after);
    }

    /** The node is certainly off, so it owns nothing. */
    public static ClusterState fenced(ClusterState state, NodeName node, NodeStatus known, Fencing fencing) {
        var after = Owners.fenced(gone(state, node, known.incarnation()), node, known.incarnation()).with(
                node,
                known.withPresence(Presence.FENCED, fencing.at(), state.position().index()));
        return noted(after, fencing);
    }

    /**
     * The node was off and boots again. It owns only what may migrate to it, so the DC fences it once more
     * when the migration has ended.
     */
    static ClusterState powerCycled(ClusterState state, NodeName node, NodeStatus known, Fencing fencing) {
        var after = Owners.after(gone(state, node, known.incarnation()), Owners.on(node),
                new OwnerMachine.Rebooted());
        return noted(after.with(node,
                known.withPresence(Presence.LOST, fencing.at(), state.position().index())), fencing);
    }

    /**
     * A node's last success outlasts the history: a node that was cut off from its storage is
     * not unfenced before it has rebooted.
     */
    public static ClusterState noted(ClusterState state, Fencing fencing) {
        var fencings = new ArrayList<>(state.fencings());
        fencings.add(fencing);
        var recent = Fencing.recent(fencings);
        var lasting = fencings.subList(0, fencings.size() - recent.size()).stream()
                .filter(old -> RuleChange.GRACES.isInForce(state) && state.nodes().containsKey(old.target())
                        && Fencing.lastSuccess(fencings, old.target()).equals(Optional.of(old)));
        return state.withFencings(Stream.concat(lasting.distinct(), recent.stream()).toList());
    }

    /** Ends an incarnation. Its actions are abandoned, and its resource histories are dropped. */
    private static ClusterState gone(ClusterState state, NodeName node, Incarnation incarnation) {
        var after = Owners.after(state, owner -> owner.is(node, incarnation),
                new OwnerMachine.Lost(state.position().index()));
        after = after.withEachResource(status -> Requests.withoutMovesTo(status.without(node), node));
        var progress = after.progress();
        for (var action : progress.transition().actions()) {
            if (!progress.hasEnded(action) && action.work().isFor(node, incarnation)) {
                progress = progress.with(action.id(), Progress.Ending.ABANDONED);
            }
        }
        return after.withProgress(progress);
    }

    static String unknown(ClusterState state, NodeName node) {
        var near = Suggestion.nearest(node.value(),
                state.nodes().keySet().stream().map(NodeName::value).toList());
        return "is not known to the cluster" + near.map(name -> "; did you mean " + name + "?").orElse("");
    }
}
