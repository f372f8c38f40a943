package org.quorate.state.ownership;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.options.OptionCatalog;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.InFlight;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Progress;
import org.quorate.state.RuleChange;
import org.quorate.state.Voter;
import org.quorate.state.Voters;
import org.quorate.state.Warrant;
import org.quorate.state.work.Work;

/**
 * Two data nodes without a third voter: who is out, who may shoot, and going on alone (docs/design/pair.md).
 */
public final class Pairs {

    /** The cluster option with which the operator allows or forbids the rules of a pair. */
    public static final String OPTION = "two-node";

    private Pairs() {}

    /** Whether the voters are two data nodes with the rules of a pair. One of them may be awaited. */
    public static boolean isPair(ClusterState state) {
        return state.voters().hasPairRules() && areTwoDataNodes(withoutNewcomer(state));
    }

    /**
     * A third machine that is awaited and has never joined does not end a pair. It owns nothing, and it may
     * be days until it is set up.
     */
    private static List<Voter> withoutNewcomer(ClusterState state) {
        var all = state.voters().all();
        return all.size() != 3
                ? all
                : all.stream().filter(
                        voter -> state.voters().allow(voter.name())
                                || state.nodes().containsKey(voter.name()))
                        .toList();
    }

    public static boolean areTwoDataNodes(Voters voters) {
        return areTwoDataNodes(voters.all());
    }

    private static boolean areTwoDataNodes(List<Voter> all) {
        return all.size() == 2 && all.stream().allMatch(voter -> voter.kind() == Kind.NODE);
    }

    /** Whether owners keep all they have without a lease. They go on doing so until a third node votes. */
    static boolean keepsEverything(ClusterState state) {
        var voters = state.voters();
        return voters.hasPairRules() && voters.all().size() >= 2 && voters.listed().size() <= 2
                && voters.listed().values().stream().allMatch(each -> each.voter().kind() == Kind.NODE);
    }

    /** The other node of a pair. Empty while a third voter leaves: it and the peer may be a majority. */
    public static Optional<NodeName> peer(ClusterState state, NodeName self) {
        var voters = state.voters();
        var names = new TreeSet<>(voters.former());
        withoutNewcomer(state).forEach(voter -> names.add(voter.name()));
        names.remove(self);
        return isPair(state) && voters.allow(self) && names.size() == 1
                ? Optional.of(names.getFirst())
                : Optional.empty();
    }

    /** The other node of a pair in which this one is the sole voter. */
    public static Optional<NodeName> peerLeftBehind(ClusterState state, NodeName self) {
        return peer(state, self).filter(peer -> !state.voters().allow(peer));
    }

    /**
     * Whether the peer certainly does not act. Of two nodes that have left, only the first is out. Otherwise
     * both would go on alone after the cluster was stopped.
     */
    public static boolean isOut(ClusterState state, NodeName self, NodeName peer) {
        long peerWent = wentAt(state, peer);
        return !state.voters().allow(peer) || peerWent < wentAt(state, self);
    }

    private static long wentAt(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && (status.presence() == Presence.LEFT || status.presence() == Presence.FENCED)
                ? status.changedAt()
                : Long.MAX_VALUE;
    }

    /** Whether the node has joined, and the log has neither its wish to leave nor its fencing since. */
    public static boolean isIn(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && switch (status.presence()) {
            case MEMBER, RESTARTING, LOST -> true;
            case LEAVING, LEFT, FENCED -> false;
        };
    }

    /**
     * Whether the rules of a pair should be turned on. That happens unasked only in a cluster that has not
     * run an earlier release with resources.
     */
    public static boolean areDue(ClusterState state, List<Voter> atSetUp) {
        var voters = state.voters().or(atSetUp, Instant.EPOCH);
        return mayBegin(state, voters) && state.nodes().keySet().containsAll(voters.names())
                && (beginUnasked(state) || OptionCatalog.isOn(state.configuration(), OPTION));
    }

    /**
     * Whether two data nodes get the rules of a pair without {@link #OPTION}. They do in a new cluster, where
     * nothing was ever configured or no daemon was ever restarted.
     */
    public static boolean beginUnasked(ClusterState state) {
        return state.cib().version() == 0
                || state.nodes().values().stream().allMatch(node -> node.incarnation().value() == 1);
    }

    private static boolean mayBegin(ClusterState state, Voters voters) {
        return !voters.hasPairRules() && areTwoDataNodes(voters) && RuleChange.GRACES.isInForce(state)
                && RuleChange.PAIRS.isInForce(state) && !isForbidden(state.configuration());
    }

    /** Whether the operator has set the option to false. No node shoots then. */
    public static boolean isForbidden(Configuration configuration) {
        var value = OptionCatalog.property(configuration, OPTION);
        return !value.isEmpty() && !OptionKind.isTrue(value);
    }

    public static Applied formed(ClusterState state, Command.FormPair form) {
        var voters = state.voters().or(form.atSetUp(), form.at());
        return mayBegin(state, voters)
                ? Applied.relevant(state.withVoters(voters.withPairRules()))
                : Applied.duplicate(state);
    }

    /** An operator who leaves a cluster with two data nodes has asked for a pair. */
    public static ClusterState afterChange(ClusterState state, Voters changed) {
        var after = state.withVoters(changed);
        return changed.awaited().isEmpty() && mayBegin(after, changed)
                ? state.withVoters(changed.withPairRules())
                : after;
    }

    public static Applied wentAlone(ClusterState state, Command.WentAlone went) {
        var voters = state.voters().or(went.atSetUp(), went.at());
        var sole = voters.all().stream().filter(voter -> voter.name().equals(went.node())).findFirst();
        if (voters.version() != went.baseVersion() || sole.isEmpty()) {
            return Applied.duplicate(state);
        }
        var after = state.withVoters(voters.alone(sole.get(), went));
        for (var other : voters.all()) {
            var known = state.nodes().get(other.name());
            if (known != null && !other.equals(sole.get()) && went.warrant() != Warrant.OUT) {
                var fencing = new Fencing(other.name(), went.how(), Progress.Ending.SUCCEEDED, went.at());
                after = went.warrant() == Warrant.FENCED && mayReceive(state, other.name())
                        ? Presences.powerCycled(after, other.name(), known, fencing)
                        : Presences.fenced(after, other.name(), known, fencing);
            }
        }
        return Applied.relevant(withoutFencing(after));
    }

    /** Whether a migrate_to may yet bring a resource to the node, after it has booted. */
    private static boolean mayReceive(ClusterState state, NodeName node) {
        return InFlight.of(state).stream().anyMatch(action -> action.work() instanceof Work.Run run
                && run.task() == Work.Task.MIGRATE_TO
                && node.value().equals(run.told().get(Work.Run.TARGET)));
    }

    /** A fencing that was under way is settled, and its late answer must not count. */
    private static ClusterState withoutFencing(ClusterState state) {
        var progress = state.progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Work.Fence && !progress.hasEnded(action)) {
                progress = progress.with(action.id(), Progress.Ending.ABANDONED);
            }
        }
        return state.withProgress(progress);
    }

    /** Whether the other node of a pair restarts its daemon, or has left. */
    public static boolean isPeerAwayAsPlanned(ClusterState state, NodeName self) {
        return peer(state, self).map(peer -> state.nodes().get(peer)).map(NodeStatus::presence)
                .filter(presence -> presence == NodeStatus.Presence.RESTARTING
                        || presence == NodeStatus.Presence.LEFT)
                .isPresent();
    }
}
