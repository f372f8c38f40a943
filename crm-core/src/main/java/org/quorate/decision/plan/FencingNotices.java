package org.quorate.decision.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.CloneFacts;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.rules.ResourceOptions;
import org.quorate.state.Activity;
import org.quorate.state.NodeStatus;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Tells the instances of a clone that fencing has ended another one. Policy cannot, because a lost node's
 * instances are not in its input.
 *
 * <p>If a promotion waits for the fencing, they hear of a demote and a stop between the two. Otherwise the
 * first plan after the fencing tells them of the stop. A demote is not told then, because agents would take
 * it for that of the new primary.
 */
record FencingNotices(List<Draft> drafts, List<Edge> edges) {

    private static final String KEY = "notify_key_operation";
    private static final String FENCING = "stonith";

    /** The instance of a resource on a fenced node, and what the fencing counts as. */
    private record Ended(ResourceView resource, NodeName node, List<Task> by) {}

    /** @param fences the nodes whose fencing each claim waits for */
    static FencingNotices of(Situation situation, List<Draft> planned, Map<Draft, List<NodeName>> fences) {
        var notices = new FencingNotices(new ArrayList<>(), new ArrayList<>());
        notices.carryOver(situation, planned);
        for (var draft : planned) {
            if (!draft.isCarried() && draft.work() instanceof Work.Fence fence) {
                Restarts.runs(planned.stream()
                        .filter(claim -> fences.getOrDefault(claim, List.of()).contains(fence.target())),
                        Task.PROMOTE).flatMap(promotion -> situation.resource(promotion.resource()).stream())
                        .forEach(resource -> notices.tell(situation,
                                new Ended(resource, fence.target(), List.of(Task.DEMOTE, Task.STOP)),
                                List.of(draft), planned));
            }
        }
        var adopted = situation.state().progress().transition();
        situation.state().nodes().forEach((node, status) -> {
            if (status.presence() == NodeStatus.Presence.FENCED && status.changedAt() > adopted.basedOn()
                    && situation.node(node).isPresent()) {
                situation.resources().values().stream()
                        .filter(resource -> !isTold(situation, resource, node))
                        .forEach(resource -> notices.tell(situation,
                                new Ended(resource, node, List.of(Task.STOP)), List.of(), planned));
            }
        });
        return notices;
    }

    /** Whether a notification with these variables is one of these. */
    static boolean isOne(Map<String, String> told) {
        return FENCING.equals(told.get(KEY));
    }

    private static boolean isTold(Situation situation, ResourceView resource, NodeName fenced) {
        var progress = situation.state().progress();
        return progress.transition().with(resource.id()).stream()
                .anyMatch(action -> action.work() instanceof Run run && isOne(run.told())
                        && fenced.value().equals(run.told().get("notify_stop_uname"))
                        && (progress.hasSucceeded(action.id()) || situation.inFlight().contains(action)));
    }

    /** Those that wait for a running fencing keep their ids, like the notifications that follow them. */
    private void carryOver(Situation situation, List<Draft> planned) {
        var progress = situation.state().progress();
        var kept = planned.stream().filter(Draft::isCarried).map(Draft::id)
                .collect(Collectors.toCollection(HashSet::new));
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run run && isOne(run.told()) && !progress.hasEnded(action)
                    && action.after().stream().allMatch(id -> kept.contains(id) || progress.hasSucceeded(id))
                    && kept.add(action.id())) {
                drafts.add(Draft.carried(action));
            }
        }
    }

    /** As under Pacemaker, all instances have heard one notification before any hears the next. */
    private void tell(Situation situation, Ended ended, List<Draft> fence, List<Draft> planned) {
        var id = ended.resource().id();
        var why = Reason.of(Reason.Kind.NODE_LOST, "node", ended.node().value(), "resource", id.value());
        var listeners = listeners(situation, ended);
        if (listeners.isEmpty()) {
            return;
        }
        var timeout = situation.attributes().timeout(ended.resource().primitive(), "notify_0");
        var before = fence;
        for (var told : variables(situation, ended, planned)) {
            var round = listeners.stream()
                    .map(node -> Draft.fresh(new Run(node.name(), node.incarnation(), id,
                            Task.NOTIFY, Duration.ZERO, Role.STARTED, timeout, told), why))
                    .toList();
            order(before, round, Edge.Strength.SAFETY);
            drafts.addAll(round);
            before = round;
        }
        order(before, planned.stream().filter(then -> !then.isCarried() && then.work() instanceof Run run
                && run.resource().equals(id) && Announcements.operation(run).equals(Task.PROMOTE.word()))
                .toList(), Edge.Strength.CONSTRAINT);
    }

    private void order(List<Draft> earlier, List<Draft> later, Edge.Strength strength) {
        earlier.forEach(first -> later.forEach(then -> edges.add(new Edge(first, then, strength))));
    }

    /** The log forgets what a lost node ran. It had no instance if the others run all that there may be. */
    private static List<NodeView> listeners(Situation situation, Ended ended) {
        var resource = ended.resource();
        var others = resource.history().activeNodes().stream().filter(node -> !node.equals(ended.node()))
                .toList();
        boolean isWanted = !resource.id().isInstance()
                && resource.options().control() == ResourceOptions.Control.MANAGED
                && !situation.options().membership().maintenance()
                && CloneFacts.of(situation.configuration(), resource.id(), "", situation.nodes().size())
                        .filter(clone -> clone.traits().contains(CloneFacts.Trait.NOTIFY)
                                && others.size() < clone.instances().inCluster())
                        .isPresent();
        return others.stream().flatMap(node -> situation.node(node).stream())
                .filter(node -> isWanted && node.availability().isManaged()).toList();
    }

    /** The variables of each notification, in order. */
    private static List<Map<String, String>> variables(Situation situation, Ended ended,
            List<Draft> planned) {
        var nodes = List.copyOf(situation.nodes().keySet());
        var common = new TreeMap<>(Map.of(KEY, FENCING, "notify_inactive_resource", words(Stream.of()),
                "notify_all_uname", words(nodes.stream()), "notify_available_uname", words(nodes.stream())));
        lists(situation, ended, planned).forEach((word, isIn) -> {
            common.put("notify_" + word + "_uname", words(nodes.stream().filter(isIn)));
            common.put("notify_" + word + "_resource", words(nodes.stream().filter(isIn)
                    .map(node -> ended.resource().id() + ":" + nodes.indexOf(node))));
        });
        var all = new ArrayList<Map<String, String>>();
        for (var task : ended.by()) {
            for (var type : List.of("pre", "post")) {
                var told = new TreeMap<>(common);
                told.putAll(Map.of("notify_type", type, "notify_key_type", type, "notify_operation",
                        task.word()));
                all.add(told);
            }
        }
        return all;
    }

    /** Which nodes are in each list. */
    private static Map<String, Predicate<NodeName>> lists(Situation situation, Ended ended,
            List<Draft> planned) {
        var history = ended.resource().history();
        boolean hasRoles = situation.configuration().cloneOf(history.resource())
                .filter(Resource.Clone::isPromotable).isPresent();
        Predicate<NodeName> stop = ended.node()::equals;
        var demote = stop.and(_ -> ended.by().contains(Task.DEMOTE));
        var active = stop.or(history::isActiveOn);
        var promoted = demote.or(node -> history.on(node)
                .filter(seen -> seen.activity().equals(new Activity.Active(Role.PROMOTED))).isPresent());
        var unpromoted = active.and(promoted.negate()).and(_ -> hasRoles);
        Function<Task, Predicate<NodeName>> will = task -> node -> Restarts.runs(planned.stream(), task)
                .anyMatch(run -> run.resource().equals(history.resource()) && run.node().equals(node));
        return Map.of("active", active, "promoted", promoted, "master", promoted, "unpromoted", unpromoted,
                "slave", unpromoted, "stop", stop, "demote", demote, "start", will.apply(Task.START),
                "promote", will.apply(Task.PROMOTE));
    }

    /** Pacemaker writes an empty list as one blank. */
    private static String words(Stream<?> names) {
        return names.map(Object::toString).reduce((first, next) -> first + " " + next).orElse(" ");
    }
}
