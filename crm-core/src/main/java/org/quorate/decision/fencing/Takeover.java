package org.quorate.decision.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.ResourceId;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.Run;

/**
 * Decides whether a resource may start on a node although it has other possible owners
 * (docs/design/leases.md).
 *
 * <p>An owner that is a member must stop it in the same transition. A lost owner has its grace. After that,
 * waiting is enough if it has a guardian and killing ends the resource; the starting node does the waiting.
 * Any other owner is fenced. If that is impossible or has failed once, an armed watchdog is waited for.
 */
public sealed interface Takeover {

    /** A resource that a member may still hold, and must release before another node claims it. */
    record Held(ResourceId resource, NodeName node) implements Comparable<Held> {

        @Override
        public int compareTo(Held other) {
            int byResource = resource.compareTo(other.resource);
            return byResource != 0 ? byResource : node.compareTo(other.node);
        }
    }

    /** The claim is allowed after these resources are released and these nodes are fenced. */
    record Allowed(List<Held> held, List<NodeName> fences) implements Takeover {

        public Allowed {
            held = List.copyOf(held);
            fences = List.copyOf(fences);
        }
    }

    /** The claim is not allowed. */
    record Denied(List<Reason> reasons) implements Takeover {

        public Denied {
            reasons = List.copyOf(reasons);
        }
    }

    /** Decides on one start or promotion. */
    static Takeover of(Situation situation, FencePlan plan, ResourceView resource, Run claim) {
        if (resource.options().exclusivity() == Exclusivity.AT_LEAST_ONE) {
            return new Allowed(List.of(), List.of());
        }
        var held = new TreeSet<Held>();
        var fences = new TreeSet<NodeName>();
        var reasons = new ArrayList<Reason>();
        for (var other : OtherOwner.of(situation.state(), claim)) {
            var owner = other.owner();
            if (FencePlan.isOnLostNode(situation, owner)) {
                askLost(situation, plan, resource, owner, new Answers(fences, reasons));
            } else if (!owner.isLost() && !isItself(other, claim)) {
                situation.node(owner.node()).filter(NodeView::isMember).ifPresent(
                        node -> askMember(new Held(other.resource(), node.name()), node, held, reasons));
            } else if (owner.isLost()) {
                // A claim waits for the probe of a node that is back. A condemned node gets no probe.
                situation.node(owner.node()).filter(node -> node.availability() == Availability.TO_BE_FENCED)
                        .ifPresent(node -> reasons.add(beingFenced(other.resource(), node)));
            }
        }
        for (var active : resource.history().activeNodes()) {
            situation.node(active)
                    .filter(n -> n.availability() == Availability.TO_BE_FENCED
                            && held.add(new Held(resource.id(), active)))
                    .ifPresent(node -> reasons.add(beingFenced(resource.id(), node)));
        }
        return reasons.isEmpty()
                ? new Allowed(List.copyOf(held), List.copyOf(fences))
                : new Denied(reasons);
    }

    private static boolean isItself(OtherOwner other, Run claim) {
        return other.resource().equals(claim.resource()) && other.owner().node().equals(claim.node());
    }

    private static void askMember(Held one, NodeView node, SortedSet<Held> held, List<Reason> reasons) {
        held.add(one);
        if (node.availability() == Availability.TO_BE_FENCED) {
            reasons.add(beingFenced(one.resource(), node));
        } else if (!node.availability().isManaged()) {
            reasons.add(Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", node.name().value(), "resource",
                    one.resource().value(), "why", "it is in maintenance"));
        }
    }

    /** The reason why a resource stays with a lost owner for now. */
    static Reason inGrace(ResourceId resource, PossibleOwner owner) {
        return Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", owner.node().value(), "resource",
                resource.value(),
                "why", "the node has a grace in which to come back");
    }

    private static Reason beingFenced(ResourceId resource, NodeView node) {
        return Reason.of(Reason.Kind.FENCING, "node", node.name().value(), "resource", resource.value(),
                "why", "it is being fenced");
    }

    /** What the lost owners require: nodes to fence first, or reasons to deny the claim. */
    record Answers(SortedSet<NodeName> fences, List<Reason> reasons) {}

    private static void askLost(Situation situation, FencePlan plan, ResourceView resource,
            PossibleOwner owner,
            Answers answers) {
        var isHarmless = isHarmless(situation, resource, owner);
        if (Graces.protects(situation.state(), owner)
                || (!isHarmless && plan.feasibility(owner.node()).isEmpty()
                        && Graces.protects(situation.state(), owner.node()))) {
            answers.reasons().add(inGrace(resource.id(), owner));
            return;
        }
        if (FencePlan.isSpared(situation, resource, owner)) {
            return;
        }
        var shield = Maintenance.shielding(situation.state(), situation.attributes(), resource.id(), owner);
        if (!isHarmless && shield.isPresent() && plan.feasibility(owner.node()).isEmpty()) {
            answers.reasons()
                    .add(Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", owner.node().value(), "resource",
                            resource.id().value(), "why",
                            "it is not fenced while " + shield.get() + " is left alone there"));
            return;
        }
        var feasibility = plan.feasibility(owner.node())
                .orElse(new FenceFeasibility.Impossible(FenceFeasibility.Why.NO_DEVICE));
        switch (feasibility) {
            case FenceFeasibility.Possible possible -> {
                if (!isHarmless || possible.failed() == 0) {
                    answers.fences().add(owner.node());
                }
            }
            case FenceFeasibility.Paused paused -> {
                if (!isHarmless) {
                    answers.reasons().add(Reason.of(Reason.Kind.FENCING, "node", owner.node().value(),
                            "resource", resource.id().value(), "paused", paused.words()));
                }
            }
            case FenceFeasibility.Impossible(var why) -> {
                if (!isHarmless && (why != FenceFeasibility.Why.DISABLED || owner.requiresFencing())) {
                    answers.reasons().add(Reason.of(Reason.Kind.FENCING, "node", owner.node().value(),
                            "resource", resource.id().value(), "why", why.words(), "isolation",
                            owner.isolationWord()));
                }
            }
        }
    }

    private static boolean isHarmless(Situation situation, ResourceView resource, PossibleOwner owner) {
        return !situation.options().fencing().keepsWithoutQuorum()
                && owner.endsByItself(resource.primitive(), resource.options())
                && !VirtualWatchdogs.needsDevice(situation.state(), resource.id(), owner, situation.now());
    }
}
