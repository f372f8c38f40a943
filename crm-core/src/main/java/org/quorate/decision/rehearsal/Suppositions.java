package org.quorate.decision.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Tickets;
import org.quorate.policy.play.WhatIf;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Voter;
import org.quorate.state.apply.MonitorFailure;
import org.quorate.state.ownership.FeatureLevel;

/** Turns an operator's what-if into the commands that the log would get. */
public final class Suppositions {

    private static final Origin NOBODY = new Origin("", "", "");

    /** It gives a replica a promotion score only once no node has one. */
    private static final AgentName SCORES_LATE = AgentName.ocf("heartbeat", "mariadb");

    private final Rehearsal rehearsal;
    private final Minority minority;
    private final List<String> warnings = new ArrayList<>();
    private boolean isQuorumLost;

    /** @param atSetUp the voters from the settings */
    public Suppositions(Rehearsal rehearsal, List<Voter> atSetUp) {
        this.rehearsal = rehearsal;
        minority = new Minority(rehearsal, atSetUp);
    }

    /** Applies the changes, which are valid for this cluster, and plays what follows. Returns warnings. */
    public List<String> play(List<WhatIf> changes) {
        changes.forEach(this::suppose);
        settle();
        return List.copyOf(warnings);
    }

    /** Whether the rehearsal has ended without a majority. */
    public boolean lacksQuorum() {
        return isQuorumLost || !minority.isMajority();
    }

    private void settle() {
        if (!isQuorumLost && (minority.isMajority() || minority.goesOnAlone())) {
            rehearsal.settle();
        } else {
            minority.letGo();
        }
    }

    private void suppose(WhatIf change) {
        switch (change) {
            case WhatIf.NodeUp(var node) -> join(new NodeName(node));
            case WhatIf.NodeDown(var node) -> leave(new NodeName(node));
            case WhatIf.NodeLost(var node) -> status(new NodeName(node)).ifPresent(status -> rehearsal
                    .apply(new Command.NodeLost(new NodeName(node), status.incarnation(), "",
                            rehearsal.now())));
            case WhatIf.NodeStandby(var node) -> standby(new NodeName(node), "on");
            case WhatIf.NodeOnline(var node) -> standby(new NodeName(node), "off");
            case WhatIf.ResourceFailed(var resource) -> fail(new ResourceId(resource));
            case WhatIf.Quorum(var quorum) -> isQuorumLost = quorum == WhatIf.Quorum.State.LOST;
            case WhatIf.Ticket(var ticket, var wanted) -> edit(Tickets.set(ticket,
                    Map.of("granted", Boolean.toString(wanted != WhatIf.Ticket.State.REVOKED), "standby",
                            Boolean.toString(wanted == WhatIf.Ticket.State.STANDBY))));
        }
    }

    private Optional<NodeStatus> status(NodeName node) {
        return Optional.ofNullable(rehearsal.state().nodes().get(node));
    }

    /** A key that no earlier command has. */
    private String key() {
        return "supposed " + rehearsal.state().position().index();
    }

    /** Makes the replicas eligible that their agent would choose from after the loss of their primary. */
    void scoreReplicas() {
        var state = rehearsal.state();
        state.configuration().primitives().stream().filter(one -> one.agent().equals(SCORES_LATE))
                .forEach(one -> state.resource(one.id()).nodes().forEach((node, known) -> {
                    if (known.activity().equals(new Activity.Active(Role.UNPROMOTED))) {
                        rehearsal.apply(new Command.SetAttributes(key(), node,
                                new TreeMap<>(Map.of("master-" + one.id(), "1")), rehearsal.now()));
                    }
                }));
    }

    /** Changes the configuration. */
    public Outcome edit(ConfigurationEdit edit) {
        return rehearsal
                .apply(new Command.EditConfiguration(key(), rehearsal.now(), NOBODY, "", -1, List.of(edit)));
    }

    private void join(NodeName node) {
        var known = status(node);
        if (known.filter(NodeStatus::isMember).isPresent()) {
            return;
        }
        var voters = rehearsal.state().voters();
        voters.awaited(node).ifPresent(voter -> rehearsal
                .apply(new Command.VoterAdmitted(voters.version(), node, voter.number(), rehearsal.now())));
        var traits = known.map(NodeStatus::traits).orElse(
                new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                        FeatureLevel.NEWEST));
        var next = new Incarnation(known.map(status -> status.incarnation().value()).orElse(0L) + 1);
        if (rehearsal.apply(new Command.NodeJoined(node, next, key(), traits,
                rehearsal.now())) instanceof Outcome.Refused(var problems)) {
            problems.forEach(problem -> warnings.add(problem.toString()));
        }
    }

    /** A member shuts down cleanly. A lost node is confirmed to be off. */
    private void leave(NodeName node) {
        status(node).ifPresent(status -> {
            if (status.isMember()) {
                rehearsal.apply(new Command.NodeLeaving(node, status.incarnation(), rehearsal.now()));
                settle();
                rehearsal.apply(new Command.NodeLeft(node, status.incarnation(), rehearsal.now()));
            } else {
                rehearsal.apply(
                        new Command.ConfirmDead(key(), node, status.incarnation(), NOBODY, rehearsal.now()));
            }
        });
    }

    private void standby(NodeName node, String value) {
        edit(new ConfigurationEdit.SetNodeAttribute(node, "standby", value));
        rehearsal.apply(
                new Command.SetAttributes(key(), node, new TreeMap<>(Map.of("standby", "")),
                        rehearsal.now()));
    }

    private void fail(ResourceId resource) {
        rehearsal.state().resource(resource).nodes().forEach((node, known) -> {
            if (known.activity().mayRun()) {
                MonitorFailure.of(rehearsal.state(), resource, node, "supposed", rehearsal.now())
                        .ifPresentOrElse(
                                rehearsal::apply, () -> warnings.add(resource + " has no monitor on " + node
                                        + ", so the cluster would not notice its failure"));
            }
        });
    }
}
