package org.quorate.decision.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.ordering.Edge.Strength;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.Plan;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Turns the steps of a plan into work for nodes. A step that matches an action in flight becomes that action.
 * Pseudo actions are dropped, and so are steps that the live cluster handles itself. An ordering through a
 * dropped step links its neighbours directly.
 */
final class Steps {

    private static final String PROMOTED = "8";
    private static final String NOTIFY = "notify_";
    private static final String MIGRATE = "migrate_";
    /** The plan names a notification after its pseudo action. Agents expect the name of the operation. */
    private static final Map<String, String> OPERATIONS = Map.of("running", "start", "stopped", "stop",
            "promoted", "promote", "demoted", "demote");
    private static final BitSet NOTHING = new BitSet();

    private final Situation situation;
    private final Set<String> spared;
    private final Map<Work, Action> inFlight = new HashMap<>();
    private final Map<Integer, Draft> drafts = new LinkedHashMap<>();
    private final List<Edge> edges = new ArrayList<>();
    private final Set<ActionId> carried = new HashSet<>();
    /** New drafts that change something, or wait for one that does. */
    private final Set<Draft> changing = new HashSet<>();
    private final Set<ActionId> early = new HashSet<>();
    /** All predecessors of each new draft, by number. An action in flight gets no new prerequisite. */
    private final Map<Draft, BitSet> before = new HashMap<>();
    private final Map<Draft, Integer> numbers = new HashMap<>();
    /** The resources whose start the plan replaces with a live migration. */
    private final Set<String> migrating = new HashSet<>();

    private Steps(Situation situation, List<Action> inFlight, Set<String> spared) {
        this.spared = spared;
        this.situation = situation;
        inFlight.forEach(action -> this.inFlight.put(shape(action.work()), action));
    }

    /**
     * @param inFlight the actions in flight that the plan does not count as done
     * @param spared the resources whose restart is left out
     */
    static Steps of(Situation situation, Plan plan, List<Action> inFlight, Set<String> spared) {
        var steps = new Steps(situation, inFlight, spared);
        plan.steps().stream().filter(step -> step.what().task().equals("migrate_from"))
                .forEach(step -> steps.migrating.add(step.what().resource()));
        var behind = new HashMap<Integer, SequencedSet<Draft>>();
        var announced = steps.announcements(plan);
        for (var step : plan.steps()) {
            var firsts = new LinkedHashSet<Draft>();
            for (var id : step.after()) {
                firsts.addAll(behind.getOrDefault(id, new LinkedHashSet<>()));
            }
            var draft = steps.draft(step, announced).map(one -> announced.adopted(one, firsts));
            if (draft.isEmpty()) {
                behind.put(step.id(), firsts);
                continue;
            }
            behind.put(step.id(), new LinkedHashSet<>(List.of(draft.get())));
            steps.drafts.put(step.id(), draft.get());
            if (draft.get().isCarried()) {
                steps.carried.add(draft.get().id());
                if (!steps.isInFlight(draft.get())) {
                    steps.addBehind(firsts, draft.get());
                }
                if (firsts.stream().anyMatch(steps.changing::contains)) {
                    steps.early.add(draft.get().id());
                }
            } else {
                steps.addBehind(firsts, draft.get());
                if (changes(draft.get().work()) || firsts.stream().anyMatch(steps.changing::contains)) {
                    steps.changing.add(draft.get());
                }
            }
        }
        return steps;
    }

    private boolean isInFlight(Draft carried) {
        var action = inFlight.get(shape(carried.work()));
        return action != null && action.id().equals(carried.id());
    }

    private Announcements announcements(Plan plan) {
        var told = plan.steps().stream().filter(step -> Announcements.hasLists(step.meta()))
                .flatMap(step -> work(step).stream()).filter(Run.class::isInstance).map(Run.class::cast);
        return Announcements.of(situation, told.toList(), inFlight.keySet());
    }

    /** Adds edges from the direct predecessors only. The others follow transitively. */
    private void addBehind(SequencedSet<Draft> firsts, Draft draft) {
        var all = new BitSet();
        for (var first : firsts) {
            all.or(before.getOrDefault(first, NOTHING));
        }
        for (var first : firsts) {
            int number = numbers.computeIfAbsent(first, _ -> numbers.size());
            if (!all.get(number)) {
                edges.add(new Edge(first, draft, Strength.CONSTRAINT));
            }
        }
        firsts.forEach(first -> all.set(numbers.getOrDefault(first, 0)));
        before.put(draft, all);
    }

    List<Draft> drafts() {
        return List.copyOf(drafts.values());
    }

    List<Edge> edges() {
        return List.copyOf(edges);
    }

    boolean has(Draft draft) {
        return draft.isCarried() && carried.contains(draft.id());
    }

    /** Whether a step of the plan matches the action. */
    boolean has(Action action) {
        return carried.contains(action.id());
    }

    /** Whether the plan orders this running action after a new one. It is too late for it to wait. */
    boolean isEarly(Action action) {
        return early.contains(action.id());
    }

    /** Whether the work changes what runs, or in which role. */
    static boolean changes(Work work) {
        return work instanceof Run run && switch (run.task()) {
            case START, STOP, PROMOTE, DEMOTE, MIGRATE_TO, MIGRATE_FROM -> true;
            case MONITOR, NOTIFY, RELOAD -> false;
        };
    }

    private Optional<Draft> draft(Plan.Step step, Announcements announced) {
        return work(step).flatMap(work -> {
            var action = inFlight.get(shape(work));
            if (action != null && !(work instanceof Run run && announced.followsNewAction(run))) {
                return Optional.of(Draft.carried(action));
            }
            if (work instanceof Run run && announced.isRepeated(run)) {
                return Optional.empty();
            }
            return Optional.of(Draft.fresh(work instanceof Run run ? announced.asAnnounced(run) : work,
                    Reasons.of(situation, step, work)));
        });
    }

    /** The identity of an action. It ignores the timeout and the extra variables. */
    static Work shape(Work work) {
        return switch (work) {
            case Run run -> new Run(run.node(), run.incarnation(), run.resource(), run.task(), run.interval(),
                    Role.STOPPED, Duration.ZERO, run.isMigration() || FencingNotices.isOne(run.told())
                            ? run.told()
                            : run.task() == Task.NOTIFY ? occasion(run.told()) : Map.of());
            case Work.Cancel _,Work.Fence _ -> work;
        };
    }

    private static Map<String, String> occasion(Map<String, String> told) {
        return Map.of("type", told.getOrDefault("notify_type", ""), "operation",
                told.getOrDefault("notify_operation", ""));
    }

    /** Empty for a step that no agent executes. */
    private Optional<Work> work(Plan.Step step) {
        var what = step.what();
        var node = !NodeName.isValid(what.node()) || (what.isPseudo() && !isSkippedStart(step))
                ? Optional.<NodeView>empty()
                : situation.node(new NodeName(what.node()));
        if (node.isEmpty() || !ResourceId.isKnown(what.resource())
                || (spared.contains(what.resource()) && !Set.of("monitor", "cancel").contains(what.task()))) {
            return Optional.empty();
        }
        var resource = new ResourceId(what.resource());
        var interval = Duration.ofMillis(what.intervalMs());
        return switch (what.task()) {
            case "start" -> run(step, node.get(), resource, Task.START);
            case "stop" -> run(step, node.get(), resource, Task.STOP);
            case "promote" -> run(step, node.get(), resource, Task.PROMOTE);
            case "demote" -> run(step, node.get(), resource, Task.DEMOTE);
            case "monitor" -> run(step, node.get(), resource, Task.MONITOR);
            case "notify" -> run(step, node.get(), resource, Task.NOTIFY);
            case "migrate_to" -> run(step, node.get(), resource, Task.MIGRATE_TO);
            case "migrate_from" -> run(step, node.get(), resource, Task.MIGRATE_FROM);
            case "reload-agent" -> run(step, node.get(), resource, Task.RELOAD);
            case "cancel" -> Optional.of(Operation.key(what.detail(), interval))
                    .filter(key -> recurs(resource, node.get(), key)).map(key -> new Work.Cancel(
                            node.get().name(), node.get().incarnation(), resource, key));
            default -> Optional.empty();
        };
    }

    /**
     * Under multiple-active=stop_unexpected, policy assumes that the assigned node runs a copy, and makes the
     * start and promotion there pseudo actions. If it runs none, they must be executed.
     */
    private boolean isSkippedStart(Plan.Step step) {
        var what = step.what();
        return (what.task().equals("start") || what.task().equals("promote"))
                && ResourceId.isKnown(what.resource()) && !migrating.contains(what.resource())
                && situation.resource(new ResourceId(what.resource())).filter(view -> view.hasSurplusCopies()
                        && !view.history().isActiveOn(new NodeName(what.node()))).isPresent();
    }

    /** Whether the monitor is still active. The record of its failure can outlive it. */
    private boolean recurs(ResourceId resource, NodeView node, String key) {
        return situation.resource(resource).flatMap(view -> view.history().on(node.name()))
                .filter(observed -> observed.monitors().contains(key)).isPresent();
    }

    private Optional<Work> run(Plan.Step step, NodeView node, ResourceId resource, Task task) {
        var primitive = situation.configuration().primitive(resource);
        var interval = task == Task.MONITOR ? Duration.ofMillis(step.what().intervalMs()) : Duration.ZERO;
        var key = Operation.key(task.word(), interval);
        return primitive.map(found -> new Run(node.name(), node.incarnation(), resource, task, interval,
                role(step, resource, task), situation.attributes().timeout(found, key), told(step)));
    }

    private Role role(Plan.Step step, ResourceId resource, Task task) {
        var isPromotable = situation.configuration().cloneOf(resource).filter(Resource.Clone::isPromotable)
                .isPresent();
        var running = isPromotable ? Role.UNPROMOTED : Role.STARTED;
        return switch (task) {
            case START, DEMOTE, NOTIFY, RELOAD, MIGRATE_TO, MIGRATE_FROM -> running;
            case STOP -> Role.STOPPED;
            case PROMOTE -> Role.PROMOTED;
            case MONITOR -> step.what().intervalMs() == 0
                    ? Role.STOPPED
                    : PROMOTED.equals(step.meta().get("op_target_rc")) ? Role.PROMOTED : running;
        };
    }

    private static Map<String, String> told(Plan.Step step) {
        var told = new TreeMap<>(step.meta());
        told.keySet().removeIf(name -> !name.startsWith(NOTIFY) && !name.startsWith(MIGRATE));
        var point = told.get("notify_operation");
        if (point != null) {
            told.put("notify_key_operation", point);
            told.put("notify_key_type", told.getOrDefault("notify_type", ""));
            told.put("notify_operation", OPERATIONS.getOrDefault(point, point));
        }
        return told;
    }
}
