package org.quorate.decision.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.actions.Recovery;
import org.quorate.decision.cib.PlanCib;
import org.quorate.decision.cib.Restraints;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.plan.ClaimCheck.Denial;
import org.quorate.decision.plan.ClaimCheck.Term;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.policy.Plan;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Cluster;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.transition.Readiness;

/**
 * Asks {@code policy} for a plan, repeatedly, until the plan is safe to execute.
 *
 * <p>Actions in flight first count as not started, and are expected in the plan. If the plan lacks one, or
 * orders it after a new action, it counts as done in the next round. A denied claim becomes a restraint in
 * the next round.
 *
 * <p>Each round adds at least one such fact, so the loop ends. If it has not ended after {@link #ROUNDS}, the
 * claims that are still denied are dropped, with all actions that wait for them.
 */
public final class Planner {

    private static final int ROUNDS = 10;

    private final ClusterState state;
    private final Instant now;
    private final List<Action> inFlight;
    private final LinkedResources ties;
    private final Set<ActionId> counted = new TreeSet<>();
    private final Set<Draft> looks = new LinkedHashSet<>();
    private Restraints restraints;

    private Planner(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
        inFlight = Readiness.inFlight(state);
        restraints = Restraints.NONE.staying(starting());
        ties = LinkedResources.of(state.configuration());
    }

    /** The starts in flight. They keep their nodes even if another node now scores a little higher. */
    private Map<ResourceId, NodeName> starting() {
        var starting = new TreeMap<ResourceId, NodeName>();
        for (var action : inFlight) {
            if (action.work() instanceof Run run
                    && run.isStart()
                    && state.configuration().cloneOf(run.resource()).isEmpty()) {
                starting.put(run.resource(), run.node());
            }
        }
        return starting;
    }

    /**
     * The result of planning.
     *
     * @param cluster policy's working set, with the assignments and their reasons
     * @param drafts the actions, the most urgent first
     * @param frozen the resources that are left alone because of denied claims
     * @param denials the denied claims
     * @param risks the data that promotions lose
     */
    public record Planned(Situation situation, Cluster cluster, List<Draft> drafts, List<Edge> edges,
            Set<ResourceId> frozen, List<Denied> denials, Map<ResourceId, Reason> risks) {

        public Planned {
            drafts = List.copyOf(drafts);
            edges = List.copyOf(edges);
            denials = List.copyOf(denials);
        }

        /** Whether a claim waits for a running action, and must be checked again soon. */
        public boolean isWaiting() {
            return denials.stream().anyMatch(Denied::isSoonOver);
        }
    }

    /** A resource whose start or promotion is denied. */
    public record Denied(ResourceId resource, List<Reason> reasons, boolean isSoonOver) {

        public Denied {
            reasons = List.copyOf(reasons);
        }
    }

    /** The result of one round. */
    record Round(Situation situation, FencePlan fencing, Cluster cluster, Steps steps,
            ClaimCheck claims) {}

    public static Planned plan(ClusterState state, Instant now) {
        return new Planner(state, now).plan();
    }

    private Planned plan() {
        var graced = GracedResources.of(state, ties, now);
        restraints = restraints.freezing(graced.frozen());
        var denied = new ArrayList<>(graced.denials());
        var freshest = new FreshestReplica(this::look, restraints);
        for (int round = 1; round < ROUNDS; round++) {
            var look = freshest.look();
            if (!countMoreAsDone(look) && !restrain(look, denied) && !pauseRecoveries(look, denied)
                    && !freezeDependencies(look)
                    && !cancelUnstableMoves(look)) {
                return planned(freshest, denied, List.of());
            }
            freshest = new FreshestReplica(this::look, restraints);
        }
        return planned(freshest, denied, freshest.look().claims().denials());
    }

    private Round look(Restraints told) {
        var done = inFlight.stream().filter(action -> counted.contains(action.id())).toList();
        var seen = Situation.of(state, now, inFlight, done);
        var fencing = FencePlan.of(seen);
        var situation = seen.condemning(fencing.condemned(seen));
        var cluster = Policy.read(PlanCib.of(situation, told), now);
        Plan plan = Policy.decide(cluster);
        var steps = Steps.of(situation, plan,
                inFlight.stream().filter(action -> !counted.contains(action.id())).toList(),
                SparedDependents.of(situation, plan,
                        other -> Policy.decide(Policy.read(PlanCib.of(other, told), now))));
        return new Round(situation, fencing, cluster, steps,
                ClaimCheck.of(situation, fencing, steps.drafts()));
    }

    /**
     * Counts an action in flight as done if the plan lacks it or orders it after a new action. Earlier
     * actions of the same resource on that node count as done too. Otherwise a dependency could be stopped
     * while a service starts.
     */
    private boolean countMoreAsDone(Round look) {
        var more = new TreeSet<ActionId>();
        for (var action : inFlight) {
            if (action.work() instanceof Run run && Steps.changes(run) && !counted.contains(action.id())
                    && (!look.steps().has(action) || look.steps().isEarly(action))) {
                inFlight.stream().filter(before -> before.id().compareTo(action.id()) <= 0)
                        .filter(before -> isOf(before.work(), run)).map(Action::id).forEach(more::add);
            }
        }
        for (var action : inFlight) {
            if (more.contains(action.id()) && action.work() instanceof Run run) {
                restraints = restraints.notStaying(run.resource());
            }
        }
        return counted.addAll(more);
    }

    private static boolean isOf(Work work, Run run) {
        return switch (work) {
            case Run other -> other.resource().equals(run.resource()) && other.node().equals(run.node());
            case Work.Cancel cancel ->
                cancel.resource().equals(run.resource()) && cancel.node().equals(run.node());
            case Work.Fence _ -> false;
        };
    }

    /**
     * Turns denied claims and premature starts into restraints. A resource that runs healthy is frozen. Any
     * other is banned everywhere, so that a failed one still stops and its dependents do not start.
     *
     * <p>If the denial is short, its running dependents are frozen too. The exception is a failure among the
     * tied resources: the failed one stops now, after its dependents.
     */
    private boolean restrain(Round look, List<Denied> denied) {
        var before = restraints;
        var frozen = new HashSet<ResourceId>();
        var bans = new HashSet<>(restraints.banned());
        var waiting = new ArrayList<ResourceId>();
        var failing = ties.ofAll(look.situation().resources().values().stream().filter(ClaimCheck::isFailing)
                .map(ResourceView::id).toList());
        for (var denial : look.claims().denials()) {
            var id = denial.claim().resource();
            var banned = Claims.isExclusivePromotion(state, denial.claim()) ? id.resource() : id;
            denied.add(new Denied(id, denial.reasons(), denial.term() == Term.SOON));
            boolean isHealthy = !failing.contains(id)
                    && ClaimCheck.isHealthy(look.situation(), denial.claim());
            if (isHealthy || !bans.add(banned)) {
                frozen.add(id);
            }
            if (denial.term() == Term.SOON) {
                waiting.add(id);
            }
        }
        var waits = new ArrayList<>(PrematureStarts.of(look.situation(), look.steps(), ties, denied));
        waits.addAll(OverfullNodes.waits(look, restraints.frozen(), failing));
        waits.addAll(PostponedRecoveries.waits(look.situation(), look.steps(), ties));
        for (var wait : waits) {
            denied.add(new Denied(wait.resource(), List.of(wait.reason()), true));
            (wait.isBanned() ? bans : frozen).add(wait.resource());
            waiting.add(wait.resource());
        }
        waiting.removeIf(failing::contains);
        restraints = restraints.banning(bans).freezing(frozen)
                .freezing(tiedThatRun(look.situation(), waiting));
        look.claims().extras().stream()
                .filter(draft -> draft.work() instanceof Run run && run.isProbe()).forEach(looks::add);
        return !restraints.equals(before);
    }

    private boolean pauseRecoveries(Round look, List<Denied> denied) {
        var before = restraints;
        restraints = PausedRecoveries.restrain(look.situation(), look.steps().drafts(), before, denied);
        return !restraints.equals(before);
    }

    /** Freezes the resources that another resource still depends on. */
    private boolean freezeDependencies(Round look) {
        var before = restraints;
        restraints = restraints.freezing(PrematureStops.takenAway(look.situation(), look.steps().drafts()));
        return !restraints.equals(before);
    }

    private Set<ResourceId> tiedThatRun(Situation situation, List<ResourceId> ids) {
        var frozen = new TreeSet<ResourceId>();
        ties.ofAll(ids).stream().flatMap(tied -> situation.resource(tied).stream())
                .filter(resource -> !resource.history().activeNodes().isEmpty()
                        && !ClaimCheck.isFailing(resource))
                .forEach(resource -> frozen.add(resource.id()));
        return frozen;
    }

    /** Cancels the moves that would not last. */
    private boolean cancelUnstableMoves(Round look) {
        var unstable = UnstableMoves.unstable(look.situation(), look.cluster(), look.steps().drafts(),
                restraints);
        var before = restraints;
        restraints = restraints.staying(unstable);
        return !restraints.equals(before);
    }

    private Planned planned(FreshestReplica freshest, List<Denied> denied, List<Denial> stillDenied) {
        var look = freshest.look();
        var left = new ArrayList<>(stillDenied);
        left.addAll(Restarts.deferred(look.situation(), look.steps().drafts()));
        denied.addAll(freshest.denials());
        var drafts = new ArrayList<Draft>();
        inFlight.stream().filter(action -> !look.steps().has(action))
                .forEach(action -> drafts.add(Draft.carried(action)));
        drafts.addAll(Recovery.fences(look.situation(), look.fencing()));
        drafts.addAll(Recovery.removals(look.situation()));
        drafts.addAll(look.claims().extras());
        drafts.addAll(looks);
        drafts.addAll(look.steps().drafts());
        drafts.addAll(Recovery.leftovers(look.situation(), drafts));
        var owed = OwedNotifications.of(look.situation(), drafts, look.steps());
        drafts.addAll(owed.drafts());
        var reclaims = Reclaims.of(look.situation(), drafts);
        drafts.addAll(reclaims.drafts());
        var notices = FencingNotices.of(look.situation(), drafts, look.claims().fences());
        drafts.addAll(notices.drafts());
        var edges = Order.of(look.situation(), ties, drafts, look.steps(), look.claims().fences());
        edges.addAll(owed.edges());
        edges.addAll(notices.edges());
        edges.addAll(reclaims.edges());
        edges = AwaitedReleases.freed(state, drafts, edges);
        if (!left.isEmpty()) {
            left.forEach(denial -> denied.add(new Denied(denial.claim().resource(), denial.reasons(), true)));
            drafts.removeAll(ClaimCheck.without(left, edges));
        }
        return new Planned(look.situation(), look.cluster(), urgentFirst(drafts), edges,
                restraints.frozen(), denied, freshest.risks());
    }

    /** Puts recovery first, so that it gets the first lanes of {@code batch-limit}. */
    private static List<Draft> urgentFirst(List<Draft> drafts) {
        var sorted = new ArrayList<>(drafts);
        sorted.sort(java.util.Comparator.comparing(draft -> !draft.isCarried() && !isUrgent(draft)));
        return sorted;
    }

    private static boolean isUrgent(Draft draft) {
        return draft.work() instanceof Work.Fence || Urgencies.isRecovery(draft.reason());
    }
}
