package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.decision.StopgapPlan;
import org.quorate.decision.fencing.FencingInhibition;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.model.WitnessAgents;
import org.quorate.model.options.QuorumLoss;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Voter;
import org.quorate.state.Voters;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/** What the remaining nodes of a rehearsal do when they are no majority (docs/design/pair.md). */
record Minority(Rehearsal rehearsal, List<Voter> atSetUp) {

    /** Why a resource does not run without a majority. */
    static final Reason NO_QUORUM = Reason.of(Reason.Kind.NO_NODE, "quorum", "lost");

    private static final int MOST_TRANSITIONS = 10;

    private Voters voters() {
        return rehearsal.state().voters().or(atSetUp, rehearsal.now());
    }

    private List<NodeName> members() {
        return rehearsal.state().nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .map(Map.Entry::getKey).toList();
    }

    boolean isMajority() {
        var names = voters().names();
        return names.isEmpty()
                || members().stream().filter(node -> names.contains(node)).count() > names.size() / 2;
    }

    /** Lets the survivor of a pair go on alone, if it may. */
    boolean goesOnAlone() {
        var state = rehearsal.state();
        var now = rehearsal.now();
        if (members().size() != 1) {
            return false;
        }
        var self = members().getFirst();
        var peer = Pairs.peer(state, self);
        if (peer.isEmpty()) {
            return false;
        }
        if (Pairs.isOut(state, self, peer.get())) {
            return goAlone(self, Warrant.OUT, "");
        }
        var shots = PeerFencing.at(state, self, peer.get(), now).stream()
                .filter(shot -> rehearsal.works(shot.name(), peer.get()))
                .filter(shot -> !WitnessAgents.isWitness(state.configuration(), shot.name())
                        || Witnesses.standing(state, self).reaches())
                .toList();
        if (shots.isEmpty() || FencingInhibition.reason(state, self, peer.get(), now).isPresent()) {
            return false;
        }
        var device = shots.getFirst().name();
        rehearsal.waited(beforeShot(state, self, peer.get()));
        rehearsal.record(List.of(new Action(new ActionId(0, 0),
                new Work.Fence(peer.get(), Incarnation.NONE, self, device, Duration.ZERO), List.of(),
                Reason.of(Reason.Kind.NODE_LOST, "node", peer.get().value()))), state);
        return goAlone(self, Warrant.FENCED, device.value());
    }

    private Duration beforeShot(ClusterState state, NodeName self, NodeName peer) {
        return PeerFencing.silenceNeeded(state, self, peer, rehearsal.now())
                .minus(Owners.timings(state.configuration()).failureDetection());
    }

    private boolean goAlone(NodeName self, Warrant warrant, String how) {
        return rehearsal.apply(new Command.WentAlone(self, warrant, how, 1, voters().version(), atSetUp,
                rehearsal.now())) instanceof Outcome.Accepted;
    }

    /** Each node releases what it may not keep. One of two data nodes then serves what it may by itself. */
    void letGo() {
        var before = rehearsal.state();
        if (!Pairs.isPair(before) && !QuorumLoss.of(before.configuration()).isKeeping()) {
            members().forEach(this::release);
        }
        var serving = new ArrayList<>(members());
        serving.retainAll(Stopgaps.dataNodes(before));
        if (Stopgaps.areWanted(before) && serving.size() == 1) {
            serve(serving.getFirst());
        }
    }

    private void release(NodeName node) {
        var state = rehearsal.state();
        var attributes = new EffectiveAttributes(state.configuration(), rehearsal.now());
        var actions = new ArrayList<Action>();
        for (var primitive : state.configuration().instances().reversed()) {
            var id = primitive.id();
            var known = state.resource(id).on(node);
            boolean isOwned = state.resource(id).owners().stream().anyMatch(owner -> owner.node().equals(node)
                    && Maintenance.shielding(rehearsal.state(), attributes, id, owner).isEmpty());
            if (isOwned && known.activity().mayRun() && Claims.isExclusive(state, id)) {
                boolean isDemoted = Claims.isOfPromotion(state, id);
                var role = isDemoted ? Role.UNPROMOTED : Role.STOPPED;
                actions.add(new Action(new ActionId(0, actions.size()), new Run(node, Incarnation.NONE, id,
                        isDemoted ? Work.Task.DEMOTE : Work.Task.STOP, Duration.ZERO, role, Duration.ZERO),
                        List.of(), NO_QUORUM));
                state = state.with(id, state.resource(id).with(node,
                        known.withActivity(isDemoted ? new Activity.Active(role) : new Activity.Inactive())));
            }
        }
        rehearsal.record(actions, state);
    }

    private void serve(NodeName node) {
        rehearsal.goApart();
        for (int round = 0; round < MOST_TRANSITIONS; round++) {
            var state = rehearsal.state();
            var plan = StopgapPlan.of(new StopgapPlan.Question(state, node, Stopgaps.served(state, node)),
                    rehearsal.now());
            if (plan.transition().filter(rehearsal::play).isEmpty() && !rehearsal.endAGrace()) {
                return;
            }
        }
    }
}
