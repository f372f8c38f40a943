package org.quorate.state.ownership;

import static org.quorate.model.text.Durations.longer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.PossibleOwner;
import org.quorate.state.RuleChange;
import org.quorate.state.Silence;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * The graces of lost owners: when they begin and end, and what is given back (docs/design/terms.md). The
 * state has no clock, so a member times a grace and reports it with {@link Command.SilenceNoted}.
 */
public final class Graces {

    /** The grace under fencing and under a watchdog, and the shortest silence for which a node is fenced. */
    public static final Duration DEFAULT = Duration.ofSeconds(5);

    static final Duration LONGEST = Duration.ofMinutes(10);

    private Graces() {}

    /** The option {@code quorum-grace}: how long a node without quorum keeps what nobody can take from it. */
    public static Duration withoutQuorum(Configuration configuration) {
        return Durations.parse(OptionCatalog.property(configuration, "quorum-grace"))
                .map(Graces::withinLimits).orElse(Duration.ZERO);
    }

    public static Duration withinLimits(Duration grace) {
        return grace.compareTo(LONGEST) > 0 ? LONGEST : longer(grace, Duration.ZERO);
    }

    /** Whether the members that stay are no majority, because others leave or restart. */
    public static boolean isQuorumGivenUp(ClusterState state) {
        var voters = state.voters().areKnown() ? state.voters().names() : state.nodes().keySet();
        long staying = voters.stream().map(name -> state.nodes().get(name))
                .filter(node -> node != null && node.presence() == Presence.MEMBER).count();
        return staying <= voters.size() / 2;
    }

    /** Whether the owner's node is away, and no other node may claim the resource yet. */
    public static boolean protects(ClusterState state, PossibleOwner owner) {
        return !owner.isPast(owner.terms().grace()) && isAway(state, owner.node());
    }

    /** Whether a node that is away must not be fenced yet. */
    public static boolean protects(ClusterState state, NodeName node) {
        return next(state, node).isPresent();
    }

    /** The shortest silence of a node that is away, beyond what is noted, that ends a grace. */
    public static Optional<Duration> next(ClusterState state, NodeName node) {
        if (!RuleChange.GRACES.isInForce(state) || !isAway(state, node)) {
            return Optional.empty();
        }
        var beforeFencing = beforeFencing(state, node);
        return state.resources().values().stream().flatMap(status -> status.owners().stream())
                .filter(Owners.on(node)).flatMap(owner -> Stream.of(owner.terms().grace(), beforeFencing)
                        .filter(end -> !owner.isPast(end)))
                .min(Duration::compareTo);
    }

    private static Duration beforeFencing(ClusterState state, NodeName node) {
        var configured = NvSet.unconditional(state.configuration().rscDefaults(), "grace")
                .flatMap(Durations::parse)
                .map(Graces::withinLimits).orElse(DEFAULT);
        return longer(configured, Freezes.grace(state, node));
    }

    /** The silence after which a node may be fenced: the longest of all its graces. */
    public static Duration longest(ClusterState state, NodeName node) {
        return state.resources().values().stream().flatMap(status -> status.owners().stream())
                .filter(owner -> owner.node().equals(node)).map(owner -> owner.terms().grace())
                .reduce(beforeFencing(state, node), Durations::longer);
    }

    /** Whether a fence device has reported the node as off during its present absence. */
    public static boolean isSwitchedOff(ClusterState state, NodeName node) {
        return state.resources().values().stream().flatMap(status -> status.owners().stream())
                .anyMatch(owner -> owner.node().equals(node)
                        && owner.standing() instanceof PossibleOwner.Standing.Ended ended
                        && ended.silence().equals(Silence.switchedOff()));
    }

    private static boolean isAway(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && !status.isMember();
    }

    public static Applied noted(ClusterState state, Command.SilenceNoted noted) {
        var node = state.nodes().get(noted.node());
        if (!RuleChange.GRACES.isInForce(state) || node == null || node.isMember()
                || node.changedAt() != noted.since()) {
            return Applied.duplicate(state);
        }
        var after = Owners.after(state, Owners.on(noted.node()), new OwnerMachine.Silent(noted.silence()));
        return after.equals(state) ? Applied.duplicate(state) : Applied.relevant(after);
    }

    /** Marks the lost owners that the adopted transition takes a resource from, or fences. */
    public static ClusterState forfeited(ClusterState before) {
        var state = before;
        for (var action : RuleChange.GRACES.isInForce(before)
                ? before.progress().transition().actions()
                : List.<Action>of()) {
            if (before.progress().hasEnded(action)) {
                continue;
            }
            if (action.work() instanceof Work.Fence fence) {
                state = Owners.after(state, Owners.on(fence.target()), new OwnerMachine.Forfeited());
            } else if (action.work() instanceof Run run && Claims.isMadeBy(state, run)) {
                for (var other : OtherOwner.of(state, run)) {
                    var owner = other.owner();
                    if (!owner.node().equals(run.node())) {
                        state = state.with(other.resource(), Owners.after(state.resource(other.resource()),
                                owner::equals, new OwnerMachine.Forfeited()));
                    }
                }
            }
        }
        return state;
    }

    /**
     * Whether the node is still an owner, and no claim elsewhere and no fencing was ever adopted since its
     * loss. That nobody else owns the resource now is not enough: a frozen process would wake after another
     * node had run the resource and stopped it.
     */
    public static boolean mayGiveBack(ClusterState state, ResourceId resource, NodeName node) {
        return state.resource(resource).owners().stream().anyMatch(owner -> owner.node().equals(node))
                && !isForfeited(state, resource, node);
    }

    public static boolean isForfeited(ClusterState state, ResourceId resource, NodeName node) {
        return state.resource(resource).owners().stream()
                .anyMatch(owner -> owner.node().equals(node) && owner.isForfeited());
    }
}
