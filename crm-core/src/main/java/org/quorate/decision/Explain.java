package org.quorate.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.decision.placement.Candidate;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.placement.Placement.Choice;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Reason;

/** Says in plain words why a resource is where it is, why not elsewhere, and what would change that. */
public final class Explain {

    private Explain() {}

    /** A reason as a clause, such as {@code node n2 is in standby}. */
    public static String text(Reason reason) {
        return Sentences.text(reason);
    }

    /** The operator's remedy for a reason; empty if there is none. */
    public static Optional<String> remedy(Reason reason, ResourceId resource) {
        return Remedies.of(reason, resource);
    }

    /**
     * Empty if the resource is not configured. A group is explained by its first blocked member, else its
     * first member.
     */
    public static Optional<Explanation> why(ClusterState state, Instant now, ResourceId resource) {
        var decision = Scheduler.schedule(state, now);
        var members = members(state, resource);
        return members.stream().filter(member -> !blocked(decision, member).isEmpty()).findFirst()
                .or(() -> members.stream().findFirst()).flatMap(member -> explanation(decision, member));
    }

    private static String roleThere(Placement.Spot spot) {
        return spot.role() == Role.PROMOTED ? " (promoted)" : "";
    }

    /** The reasons why the requested move would not take place; empty if it would. */
    public static List<String> moveObstacles(ClusterState state, Instant now, Command.MoveResource move) {
        var asked = Apply.apply(state, state.position().index() + 1, move);
        if (!(asked.outcome() instanceof Outcome.Refused)) {
            var decision = Scheduler.schedule(asked.state(), now);
            var places = members(state, move.resource()).stream()
                    .flatMap(member -> decision.placement(member).stream())
                    .flatMap(placement -> moved(state, placement).stream()).distinct().toList();
            // A replica under load is usually a little behind. The move waits until it has caught up.
            boolean isBehind = members(state, move.resource()).stream()
                    .flatMap(member -> blocked(decision, member).stream())
                    .anyMatch(reason -> reason.kind() == Reason.Kind.DATA_LOSS
                            && move.to().value().equals(reason.facts().get("node")));
            if (!places.equals(List.of(move.to())) && !isBehind) {
                return Stream.concat(
                        why(asked.state(), now, move.resource()).stream()
                                .flatMap(e -> e.about(List.of(move.to())).stream()),
                        Stream.of("no move outweighs resource-stickiness=INFINITY, so lower that, or put its "
                                + "node in standby: crm node standby NODE")
                                .filter(_ -> sticksForEver(state, move.resource(), now)))
                        .toList();
            }
        }
        return List.of();
    }

    /**
     * The node after the move. In a globally unique clone with one promoted instance, that instance moves.
     */
    private static Optional<NodeName> moved(ClusterState state, Placement placement) {
        return Claims.hasExclusivePromotion(state, placement.resource())
                && placement.choice() instanceof Choice.OnEach(var spots, _)
                        ? spots.stream().filter(spot -> spot.role() == Role.PROMOTED)
                                .map(Placement.Spot::node)
                                .findFirst()
                        : placement.node();
    }

    private static boolean sticksForEver(ClusterState state, ResourceId resource, Instant now) {
        var attributes = new EffectiveAttributes(state.configuration(), now);
        return members(state, resource).stream()
                .flatMap(member -> state.configuration().primitive(member).stream())
                .anyMatch(primitive -> attributes.options(primitive).stickiness().equals(Score.INFINITY));
    }

    private static List<ResourceId> members(ClusterState state, ResourceId resource) {
        return state.configuration().primitivesOf(resource).stream()
                .filter(member -> state.configuration().primitive(member).isPresent()).toList();
    }

    private static Optional<Explanation> explanation(Decision decision, ResourceId resource) {
        return decision.placement(resource).map(placement -> new Explanation(resource, headline(placement),
                remedies(placement, blocked(decision, resource)), others(placement)));
    }

    private static List<Reason> blocked(Decision decision, ResourceId resource) {
        return decision.blocked().stream().filter(b -> b.resource().equals(resource))
                .flatMap(b -> b.reasons().stream()).toList();
    }

    private static String headline(Placement placement) {
        var name = placement.resource();
        return switch (placement.choice()) {
            case Choice.On(var node, var reasons) -> name + " belongs on " + node + ": " + Sentences
                    .all(reasons);
            case Choice.OnEach(var spots, var reasons) -> name + " belongs on " + String.join(", ",
                    spots.stream().map(spot -> spot.node() + roleThere(spot)).toList())
                    + ": " + Sentences.all(reasons);
            case Choice.Nowhere(var reasons) -> name + " runs nowhere: " + Sentences.all(reasons);
            case Choice.Untouched(var nodes, var reasons) -> name + (nodes.isEmpty()
                    ? " is not started"
                    : " is left alone on " + String.join(" and ", nodes.stream()
                            .map(NodeName::value).toList()))
                    + ": " + Sentences.all(reasons);
        };
    }

    private static List<String> remedies(Placement placement, List<Reason> reasons) {
        var lines = new ArrayList<String>();
        for (var reason : reasons) {
            if (reason.kind() != Reason.Kind.NO_NODE) {
                lines.add("held back: " + Sentences.text(reason)
                        + Remedies.of(reason, placement.resource()).map(r -> " -> " + r).orElse(""));
            }
        }
        return lines;
    }

    private static List<Explanation.Other> others(Placement placement) {
        var result = new ArrayList<Explanation.Other>();
        var chosen = placement.node();
        var best = placement.candidates().stream().filter(c -> chosen.equals(Optional.of(c.node())))
                .findFirst();
        for (var candidate : placement.candidates()) {
            if (!chosen.equals(Optional.of(candidate.node())) && !isOn(placement, candidate.node())) {
                result.add(other(placement, candidate, best.map(Candidate::score)));
            }
        }
        return result;
    }

    private static boolean isOn(Placement placement, NodeName node) {
        return switch (placement.choice()) {
            case Choice.OnEach(var spots, _) -> spots.stream().anyMatch(spot -> spot.node().equals(node));
            case Choice.Untouched(var nodes, _) -> nodes.contains(node);
            case Choice.On _,Choice.Nowhere _ -> false;
        };
    }

    /** Explains a node that is not banned but has a negative score. */
    private static Explanation.Other unwanted(Placement placement, Candidate candidate) {
        var forbidding = candidate.influences().stream()
                .filter(reason -> reason.facts().getOrDefault("score", "")
                        .equals(Score.MINUS_INFINITY.toString()))
                .findFirst();
        if (forbidding.isPresent()) {
            return new Explanation.Other(candidate.node(), Sentences.text(forbidding.get()),
                    Remedies.of(forbidding.get(), placement.resource()).orElse(""));
        }
        var all = new ArrayList<>(candidate.reasons());
        all.addAll(candidate.influences());
        return new Explanation.Other(candidate.node(), "the sum of its scores is " + candidate.score()
                + ", below 0: " + Sentences.all(all), "");
    }

    private static Explanation.Other other(Placement placement, Candidate candidate, Optional<Score> best) {
        var ban = candidate.ban();
        if (ban.isPresent()) {
            return new Explanation.Other(candidate.node(), Sentences.text(ban.get()),
                    Remedies.of(ban.get(), placement.resource()).orElse(""));
        }
        var move = "crm resource move " + placement.resource() + " " + candidate.node();
        if (!candidate.isPossible()) {
            return unwanted(placement, candidate);
        }
        if (best.isEmpty()) {
            return new Explanation.Other(candidate.node(), "it could run there", "");
        }
        var isEqual = best.get().equals(candidate.score());
        return new Explanation.Other(candidate.node(), isEqual
                ? "it has the same score, but runs more resources or sorts later"
                : "its score is lower than that of the chosen node", move);
    }
}
