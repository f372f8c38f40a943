package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.BooleanWords;
import org.quorate.state.Activity;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Progress;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.FenceKind;

/**
 * The nodes that must be fenced, and whether fencing each is possible.
 *
 * @param needs the reason for fencing, by node
 * @param spared why a node is not fenced although a resource has failed there, in words
 */
public record FencePlan(SortedMap<NodeName, Reason> needs,
        SortedMap<NodeName, FenceFeasibility> feasibilities,
        SortedMap<NodeName, String> spared) {

    public FencePlan {
        needs = Collections.unmodifiableSortedMap(new TreeMap<>(needs));
        feasibilities = Collections.unmodifiableSortedMap(new TreeMap<>(feasibilities));
        spared = Collections.unmodifiableSortedMap(new TreeMap<>(spared));
    }

    public static FencePlan of(Situation situation) {
        var needs = new TreeMap<NodeName, Reason>();

        for (var resource : situation.resources().values()) {
            addLost(situation, resource, needs);
        }
        addUnconfigured(situation, needs);
        needs.keySet().removeIf(node -> Graces.protects(situation.state(), node));
        addRequested(situation, needs);
        LostTickets.add(situation, needs);
        var failures = FailureFencing.of(situation, needs.keySet());
        failures.needs().forEach(needs::putIfAbsent);
        var feasibilities = new TreeMap<NodeName, FenceFeasibility>();
        needs.keySet().forEach(node -> feasibilities.put(node, feasibility(situation, node, needs.keySet())));
        return new FencePlan(needs, feasibilities, failures.spared());
    }

    /** The end of the next pause between two attempts; {@link Instant#MAX} if there is none. */
    public static Instant nextAttempt(Situation situation) {
        if (situation.state().fencings().stream().noneMatch(f -> f.ending() == Progress.Ending.FAILED)) {
            return Instant.MAX;
        }
        return of(situation).feasibilities.values().stream().filter(FenceFeasibility.Paused.class::isInstance)
                .map(feasibility -> ((FenceFeasibility.Paused) feasibility).until()).min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    /** Why a member is not being fenced for a failure; empty if it is, or if nobody asks for that. */
    public Optional<Reason> whyNotFenced(NodeName node) {
        var why = feasibilities.get(node) instanceof FenceFeasibility.Paused paused
                ? Optional.of(paused.words())
                : Optional.ofNullable(spared.get(node));
        return why.map(words -> Reason.of(Reason.Kind.FENCING, "node", node.value(), "spared", words));
    }

    /** The value of the option {@code fencing-action}. */
    public static FenceKind kind(Situation situation) {
        return OptionCatalog.property(situation.state().configuration(), "fencing-action").equals("off")
                ? FenceKind.OFF
                : FenceKind.REBOOT;
    }

    public Optional<FenceFeasibility> feasibility(NodeName node) {
        return Optional.ofNullable(feasibilities.get(node));
    }

    /** The members that will be fenced. No other action is scheduled on them. */
    public SortedMap<NodeName, Reason> condemned(Situation situation) {
        var result = new TreeMap<NodeName, Reason>();
        needs.forEach((name, reason) -> {
            var isMember = situation.node(name).filter(NodeView::isMember).isPresent();
            if (isMember && feasibilities.get(name) instanceof FenceFeasibility.Possible) {
                result.put(name, reason);
            }
        });
        return result;
    }

    /**
     * A lost node may still run an at-most-one resource. It is not fenced for one that the cluster leaves
     * alone.
     */
    private static void addLost(Situation situation, ResourceView resource,
            SortedMap<NodeName, Reason> needs) {
        if (resource.options().exclusivity() != Exclusivity.AT_MOST_ONE) {
            return;
        }
        var state = situation.state();
        for (var owner : resource.history().status().owners()) {
            if (isOnLostNode(situation, owner) && !isSpared(situation, resource, owner)
                    && Maintenance.shielding(state, situation.attributes(), resource.id(), owner).isEmpty()) {
                needs.putIfAbsent(owner.node(), Reason.of(Reason.Kind.NODE_LOST, "node", owner.node().value(),
                        "resource", resource.id().value()));
            }
        }
    }

    /** No node is fenced for a resource that its guardian ends: waiting is as safe, and quicker. */
    static boolean isSpared(Situation situation, ResourceView resource, PossibleOwner owner) {
        return owner.terms().newest().filter(terms -> terms.guard() != Guard.WATCHDOG).isPresent()
                && !situation.options().fencing().keepsWithoutQuorum()
                && owner.endsByItself(resource.primitive(), resource.options());
    }

    /** A removed instance may still be promoted on a lost node, and would block the promotion of another. */
    private static void addUnconfigured(Situation situation, SortedMap<NodeName, Reason> needs) {
        situation.state().resources().forEach((id, status) -> {
            if (!situation.resources().containsKey(id) && Claims.hasExclusivePromotion(situation.state(), id)
                    && Claims.isExclusive(situation.state(), id.resource())) {
                status.owners().stream()
                        .filter(owner -> owner.promotion().isPresent() && isOnLostNode(situation, owner))
                        .forEach(owner -> needs.putIfAbsent(owner.node(), Reason.of(Reason.Kind.NODE_LOST,
                                "node", owner.node().value(), "resource", id.value())));
            }
        });
    }

    /**
     * Also true for a lost owner whose node has left since. The last incarnation may not have probed the
     * resource.
     */
    static boolean isOnLostNode(Situation situation, PossibleOwner owner) {
        return situation.node(owner.node()).filter(n -> n.availability() == Availability.LOST
                || (owner.isLost() && n.availability() == Availability.LEFT)).isPresent();
    }

    /**
     * Fencing requested by the transient attribute {@code terminate}, which ends with the node's incarnation.
     */
    private static void addRequested(Situation situation, SortedMap<NodeName, Reason> needs) {
        situation.state().nodes().forEach((node, status) -> {
            var isThere = status.isMember() || status.presence() == Presence.LOST;
            if (isThere && BooleanWords.isTrue(status.attributes().getOrDefault("terminate", ""))) {
                needs.putIfAbsent(node,
                        Reason.of(Reason.Kind.FENCING, "node", node.value(), "why", "it was asked for"));
            }
        });
    }

    /** The devices behind the name that a fencing has. */
    public static List<ResourceId> devices(Configuration configuration, ResourceId method, NodeName target) {
        return Topology.against(configuration, target).stream().filter(level -> level.name().equals(method))
                .map(FenceMethod::devices).findFirst().orElse(List.of(method));
    }

    /** One attempt: the devices, and the node that runs them. */
    private record Way(FenceMethod means, NodeName by) {}

    /** Attempts cycle through the devices or levels, and for each through the nodes that may use it. */
    private static FenceFeasibility feasibility(Situation situation, NodeName target, Set<NodeName> needed) {
        if (!situation.options().fencing().enabled()) {
            return new FenceFeasibility.Impossible(FenceFeasibility.Why.DISABLED);
        }
        var devices = new FenceDevices(situation.configuration(), situation.attributes(), situation.now(),
                node -> Witnesses.canFence(situation.state(), node));
        var configured = devices.against(target);
        if (configured.isEmpty()) {
            return new FenceFeasibility.Impossible(
                    devices.lacksOnlyProof(target)
                            ? FenceFeasibility.Why.NO_PROOF
                            : FenceFeasibility.Why.NO_DEVICE);
        }
        var trust = new DeviceTrust(situation.state(), situation.attributes());
        var means = configured.stream().filter(method -> trust.refutation(method, target).isEmpty()).toList();
        if (means.isEmpty()) {
            return new FenceFeasibility.Impossible(FenceFeasibility.Why.NO_PROOF);
        }
        var ways = ways(situation, devices, means, runners(situation, needed));
        if (ways.isEmpty()) {
            return new FenceFeasibility.Impossible(FenceFeasibility.Why.NOBODY);
        }
        var series = FenceSeries.of(situation, target, means);
        if (series.isPausedAt(situation.now())) {
            return new FenceFeasibility.Paused(series.next());
        }
        var way = ways.get(Math.floorMod(series.turn(), ways.size()));
        return new FenceFeasibility.Possible(way.means().name(), way.by(), series.failed());
    }

    private static List<Way> ways(Situation situation, FenceDevices devices, List<FenceMethod> means,
            List<NodeView> runners) {
        var ways = new ArrayList<Way>();
        for (int round = 0; round < runners.size(); round++) {
            for (var one : means) {
                var able = runners.stream()
                        .filter(node -> !devices.isWitness(one)
                                || Witnesses.standing(situation.state(), node.name()).reaches())
                        .filter(node -> one.devices().stream()
                                .noneMatch(device -> devices.isBanned(device, node.facts())))
                        .sorted(Comparator.comparing(node -> !runsDevices(situation, one, node.name())))
                        .toList();
                if (round < able.size()) {
                    ways.add(new Way(one, able.get(round).name()));
                }
            }
        }
        return ways;
    }

    /** Whether the devices are started on the node, which shows that it can reach them. */
    private static boolean runsDevices(Situation situation, FenceMethod means, NodeName node) {
        return means.devices().stream().allMatch(device -> situation.state().resource(device).on(node)
                .activity() instanceof Activity.Active);
    }

    /**
     * The members that need no fencing themselves. Leaving nodes come last, and idle nodes before busy ones.
     */
    private static List<NodeView> runners(Situation situation, Set<NodeName> needed) {
        var busyNodes = new HashSet<NodeName>();
        situation.resources().values().forEach(r -> busyNodes.addAll(r.history().activeNodes()));
        return situation.members().stream().filter(node -> !needed.contains(node.name()))
                .sorted(Comparator.<NodeView, Boolean>comparing(n -> n.availability() == Availability.LEAVING)
                        .thenComparing(n -> busyNodes.contains(n.name())).thenComparing(NodeView::name))
                .toList();
    }
}
