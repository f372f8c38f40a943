package org.quorate.state.apply;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OwnerTerms;
import org.quorate.state.Progress;
import org.quorate.state.Request;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.TakeoverWaits;
import org.quorate.state.ownership.TermsRule;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work.Run;

/**
 * Adopts a transition that the DC proposes. {@link AdoptionCheck} refuses an unsafe one, independently of the
 * scheduler.
 */
final class Adoption {

    private Adoption() {}

    static Applied apply(ClusterState state, Command.AdoptTransition adopt) {
        var transition = adopt.transition();
        var current = state.progress().transition();
        if (transition.equals(current)) {
            return Applied.duplicate(state);
        }
        var problems = AdoptionCheck.problems(state, transition);
        if (!problems.isEmpty()) {
            return Applied.refused(state, problems);
        }
        var after = expired(state.withProgress(new Progress(transition, kept(state, transition))), adopt);
        return Applied
                .noted(granted(Graces.forfeited(Witnesses.withTargetsLost(after, adopt.at())), adopt.at()));
    }

    /**
     * An action carried over from the last transition keeps its id, and any result that has arrived since.
     */
    private static SortedMap<ActionId, Progress.Ending> kept(ClusterState state, Transition transition) {
        var endings = new TreeMap<ActionId, Progress.Ending>();
        for (var action : transition.actions()) {
            state.progress().ending(action.id()).ifPresent(ending -> endings.put(action.id(), ending));
        }
        return endings;
    }

    private static ClusterState expired(ClusterState state, Command.AdoptTransition adopt) {
        return state.withEachResource(status -> status.withRequests(status.requests().stream()
                .filter(request -> !(request instanceof Request.Move move)
                        || adopt.at().isBefore(move.until()))
                .toList()));
    }

    /**
     * Makes the node of each claim a possible owner. Exclusivity is ignored, because it can change while the
     * resource runs.
     */
    private static ClusterState granted(ClusterState state, Instant at) {
        var claims = state.progress().transition().actions().stream()
                .filter(action -> action.work() instanceof Run run && Claims.isMadeBy(state, run)
                        && !state.progress().hasEnded(action))
                .toList();
        if (claims.isEmpty()) {
            return state;
        }
        var rule = RuleChange.GRACES.isInForce(state)
                ? Optional.of(new TermsRule(state, at))
                : Optional.<TermsRule>empty();
        var resources = new TreeMap<>(state.resources());
        for (var action : claims) {
            var run = (Run) action.work();
            var terms = rule
                    .map(graces -> OwnerTerms.agreed(graces.of(run.resource(), run.node(), Optional.empty()),
                            !Claims.isExclusive(state, run.resource())))
                    .orElseGet(() -> OwnerTerms.waiting(TakeoverWaits.takeoverWait(state, run.resource())));
            resources.put(run.resource(), Owners.adopted(state,
                    resources.getOrDefault(run.resource(), ResourceStatus.NONE), run, action.id(), terms));
        }
        return state.withResources(resources);
    }
}
