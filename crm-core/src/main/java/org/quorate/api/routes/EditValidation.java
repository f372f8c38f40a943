package org.quorate.api.routes;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.PrimitiveCheck;
import org.quorate.api.callers.ControlCharacters;
import org.quorate.api.callers.Oversized;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.hazards.DrbdGraces;
import org.quorate.api.hazards.Hazards;
import org.quorate.api.hazards.LocalHours;
import org.quorate.api.hazards.PairChecks;
import org.quorate.api.hazards.TiedSets;
import org.quorate.api.hazards.WatchdogGraces;
import org.quorate.api.hazards.WitnessChecks;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.decision.fencing.UnprovenDevices;
import org.quorate.decision.fencing.VirtualWatchdogs;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Clone;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.SealedValues;
import org.quorate.model.Secrets;
import org.quorate.model.options.PortOptions;
import org.quorate.model.validation.IdleOptions;
import org.quorate.model.validation.LiveLimits;
import org.quorate.model.validation.RoleChecks;
import org.quorate.model.validation.UnusableAgents;
import org.quorate.model.validation.Validation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.ownership.FeatureLevel;

/** Validates a configuration by its own rules and by the metadata of this node's agents. */
final class EditValidation {

    private final ClusterControl control;

    EditValidation(ClusterControl control) {
        this.control = control;
    }

    /** Whether the operator forces a risky change. */
    enum Risks {
        REFUSED, TAKEN
    }

    /**
     * Checks new and changed primitives against their agents. A risky or ineffective setting is refused only
     * when it is added, so it does not block later changes.
     */
    Verified of(Configuration before, Configuration after, Risks risks) {
        var problems = new ArrayList<>(Oversized.counts(before, after));
        problems.addAll(added(before, after, Oversized::values));
        if (!problems.isEmpty()) {
            // The other checks would take long, and quote it all.
            return new Verified(problems, List.of());
        }
        problems.addAll(Validation.problems(after));
        problems.addAll(LiveLimits.problems(after));
        problems.addAll(added(before, after, UnusableAgents::problems));
        problems.addAll(added(before, after, ControlCharacters::problems));
        problems.addAll(added(before, after, this::sealingProblems));
        problems.addAll(added(before, after, DrbdGraces::problems));
        var members = control.state().nodes().keySet();
        var warnings = new ArrayList<>(Validation.warnings(after, members));
        warnings.removeAll(new HashSet<>(Validation.unknownNodes(before, members)));
        warnings.addAll(LiveLimits.warnings(after));
        warnings.addAll(added(before, after, AccessCalls::warnings));
        warnings.addAll(added(before, after, DrbdGraces::warnings));
        warnings.addAll(added(before, after, TiedSets::warnings));
        warnings.addAll(added(before, after,
                configuration -> LocalHours.warnings(configuration, ZoneId.systemDefault(), Instant.now())));
        warnings.addAll(added(before, after,
                configuration -> UnprovenDevices.warnings(control.state(), configuration)));
        problems.addAll(added(before, after, WitnessChecks::problems));
        problems.addAll(added(before, after, RoleChecks::problems));
        problems.addAll(added(before, after, PortOptions::problems));
        unreadable(after).ifPresent(problems::add);
        problems.addAll(added(before, after, IdleOptions::of));
        var state = control.state();
        var risky = risks == Risks.TAKEN ? warnings : problems;
        risky.addAll(added(before, after, configuration -> Hazards.grave(state, configuration)));
        risky.addAll(added(before, after, configuration -> WatchdogGraces.grave(state, configuration)));
        warnings.addAll(added(before, after, configuration -> Hazards.others(state, configuration)));
        problems.addAll(VirtualWatchdogs.problems(state, after, Instant.now()));
        warnings.addAll(VirtualWatchdogs.warnings(state, after, Instant.now()));
        var pair = PairChecks.of(control);
        problems.addAll(added(state.configuration(), after, pair::unfencedData));
        problems.addAll(added(before, after, PairChecks::problems));
        problems.addAll(pair.absentees(before, after));
        warnings.addAll(added(before, after, pair::warnings));
        boolean mayLackAgents = isArbiter();
        for (var primitive : after.primitives()) {
            boolean isNew = !before.primitive(primitive.id()).equals(Optional.of(primitive))
                    || isPromoted(after, primitive) != isPromoted(before, primitive);
            if (isNew) {
                unpromotable(after, primitive).ifPresent(problems::add);
            }
            if (isNew && !mayLackAgents && UnusableAgents.refusal(primitive.agent()).isEmpty()) {
                check(primitive, problems, warnings);
            }
        }
        return new Verified(problems, warnings);
    }

    /** The problems that a check finds in the new configuration but not in the old one. */
    private static List<Problem> added(Configuration before, Configuration after,
            Function<Configuration, List<Problem>> check) {
        var found = check.apply(after);
        if (found.isEmpty()) {
            return found;
        }
        var known = new HashSet<>(check.apply(before));
        return found.stream().filter(problem -> !known.contains(problem)).toList();
    }

    /** Finds sealed values that this cluster cannot unseal, or that it must read itself. */
    private List<Problem> sealingProblems(Configuration configuration) {
        return SealedValues.of(configuration).stream()
                .filter(place -> !Secrets.isForAgentAlone(place.name())
                        || control.vault().open(place.value()).isEmpty())
                .map(place -> new Problem(place.path(), Secrets.isForAgentAlone(place.name())
                        ? "was sealed in another cluster, or changed since: "
                                + "set it again with crm resource secret"
                        : "the cluster reads it itself, so it cannot be a secret"))
                .toList();
    }

    /** Finds what the nodes of the last release would misread. */
    private Optional<Problem> unreadable(Configuration after) {
        var old = FeatureLevel.awaited(control.state());
        return old.isEmpty()
                ? Optional.empty()
                : FeatureLevel.misreadByLastRelease(after).map(what -> new Problem("configuration", "it has "
                        + what + ", which the version on "
                        + String.join(", ", old.stream().map(Object::toString).toList())
                        + " does not know: upgrade that first"));
    }

    /** An arbiter runs nothing, and so need not have the agents. */
    private boolean isArbiter() {
        var self = control.state().nodes().get(control.view().node());
        return self != null && self.traits().kind() == Kind.ARBITER;
    }

    private static boolean isPromoted(Configuration configuration, Primitive primitive) {
        return configuration.cloneOf(primitive.id()).filter(Clone::isPromotable).isPresent();
    }

    /**
     * Finds a promotable resource whose agent cannot promote. This is checked wherever the agent is
     * installed, even on an arbiter.
     */
    private Optional<Problem> unpromotable(Configuration after, Primitive primitive) {
        boolean isProblem = isPromoted(after, primitive)
                && control.agents().metadata(primitive.agent()) instanceof Lookup.Found(var metadata)
                && metadata.actions().stream().noneMatch(action -> action.name().equals("promote"));
        var clone = after.topOf(primitive.id());
        return isProblem
                ? Optional.of(new Problem("primitive " + primitive.id(), "agent " + primitive.agent()
                        + " cannot be promoted, and " + clone + " is a promotable clone; leave out its "
                        + "promotable=true, or use an agent that supports promote"))
                : Optional.empty();
    }

    private void check(Primitive primitive, List<Problem> problems, List<Problem> warnings) {
        var path = "primitive " + primitive.id();
        switch (control.agents().metadata(primitive.agent())) {
            case Lookup.Found(var metadata) -> {
                var findings = PrimitiveCheck.check(primitive, metadata);
                problems.addAll(findings.problems());
                warnings.addAll(findings.warnings());
            }
            case Lookup.Unknown(var why) -> problems.add(new Problem(path, why));
            case Lookup.Unreadable(var why) -> warnings.add(new Problem(path, why));
        }
    }
}
