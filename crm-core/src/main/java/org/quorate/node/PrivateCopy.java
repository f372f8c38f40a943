package org.quorate.node;

import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Progress;
import org.quorate.state.Voters;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Transition;

/** Makes the state on which a {@link Stopgap} works, and applies commands to it. Nothing of it is written. */
final class PrivateCopy {

    /** Keeps the numbers of its actions and monitors apart from all that the cluster will ever use. */
    private static final long APART = 1L << 36;
    /** The numbers of one stopgap. A result of an earlier one must not count for the next. */
    private static final long EACH = 1L << 20;

    private PrivateCopy() {}

    /**
     * The last applied state, in which all other nodes are lost. What this node may be running is probed
     * again, which also begins its monitors. What is known to be stopped can start at once.
     */
    static LocalState of(NodeStep step, SortedSet<ResourceId> served, SortedSet<ResourceId> kept) {
        var real = step.cluster();
        var at = step.now.wall();
        long first = APART + step.ticket() * EACH;
        var copy = Stopgaps.apart(real)
                .withProgress(new Progress(new Transition(first, 0, at, List.of()), new TreeMap<>()));
        for (var node : real.nodes().entrySet()) {
            if (!node.getKey().equals(step.self())) {
                copy = after(copy, new Command.NodeLost(node.getKey(), node.getValue().incarnation(), "", at))
                        .state();
            }
        }
        var mine = step.mine();
        if (mine.equals(Incarnation.NONE)) {
            copy = joined(step, copy);
            mine = Objects.requireNonNull(copy.nodes().get(step.self())).incarnation();
        } else {
            var unsure = Stream.concat(served.stream().filter(id -> !isAtRest(real, step.self(), id)),
                    kept.stream().filter(id -> !KeptResources.isSteady(step, id))).toList();
            if (!unsure.isEmpty()) {
                copy = after(copy, new Command.Forget("stopgap-" + first, Command.What.REFRESH, unsure,
                        List.of(step.self()), at)).state();
            }
            for (var id : kept) {
                copy = withoutMonitors(copy, id, step.self());
            }
        }
        return LocalState.initial(step.state.self()).withCluster(copy)
                .withPhase(new LocalState.Phase.In(mine, LocalState.Intent.STAY))
                .withLease(new LocalState.LeaseClock(mine, Long.MIN_VALUE, Long.MAX_VALUE))
                .withCounters(new LocalState.Counters(0, first));
    }

    /** The monitors end with the incarnation, so the copy must begin its own. */
    private static ClusterState withoutMonitors(ClusterState copy, ResourceId id, NodeName self) {
        var known = copy.resource(id).on(self);
        if (!(known.activity() instanceof Activity.Active)) {
            return copy;
        }
        var operations = new TreeMap<>(known.operations());
        operations.keySet().removeIf(key -> !key.endsWith("_0"));
        return copy.with(id, copy.resource(id).with(self, known.withOperations(operations)));
    }

    /** A node that is out is no voter in its own state, so the copy has no list. */
    private static ClusterState joined(NodeStep step, ClusterState copy) {
        var known = Objects.requireNonNull(copy.nodes().get(step.self()));
        var self = step.state.self();
        return after(copy.withVoters(Voters.NONE), new Command.NodeJoined(self.name(),
                new Incarnation(known.incarnation().value() + 1), self.life(), self.traits(),
                step.now.wall()))
                .state();
    }

    private static boolean isAtRest(ClusterState state, NodeName self, ResourceId id) {
        return state.resource(id).on(self).activity() instanceof Activity.Inactive
                && state.progress().transition().with(id).stream().allMatch(state.progress()::hasEnded);
    }

    static Applied after(ClusterState copy, Command command) {
        return Apply.apply(copy, copy.position().index() + 1, command);
    }
}
