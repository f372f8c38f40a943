package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.decision.fencing.Admissions;
import org.quorate.decision.situation.DefinitionDigests;
import org.quorate.membership.NodeName;
import org.quorate.model.CloneFacts;
import org.quorate.model.Fall;
import org.quorate.model.Operation;
import org.quorate.model.OperationTimes;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.node.isolation.Hold;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.Reloadable;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Builds agent calls, with the parameters and meta-attributes for this node. It follows the OCF resource
 * agent API, and uses the {@code CRM_meta_} names of Pacemaker's executor.
 */
final class Calls {

    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofHours(24);

    private Calls() {}

    /** Empty if the definition is missing or cannot be passed to an agent. */
    static Optional<AgentCall> of(LocalState state, Run run) {
        return state.cluster().definition(run.resource()).flatMap(primitive -> call(state, run, primitive));
    }

    private static Optional<AgentCall> call(LocalState state, Run run, Primitive primitive) {
        var effective = new EffectiveAttributes(state.cluster().configuration(),
                state.cluster().progress().transition().computedAt());
        var parameters = new TreeMap<>(parameters(state, effective, primitive, run.task()));
        effective.operation(primitive, run.key()).ifPresent(op -> parameters.putAll(op.params().values()));
        var meta = new TreeMap<>(effective.meta(primitive));
        CloneFacts.of(state.cluster().configuration(), primitive.id(), primitive.id().value(),
                state.cluster().resourceNodes().size()).ifPresent(facts -> meta.putAll(facts.meta()));
        effective.operation(primitive, run.key()).map(one -> effective.attributes(primitive, one))
                .ifPresent(attributes -> {
                    var told = new TreeMap<>(attributes);
                    told.keySet().retainAll(List.of("role", "on-fail"));
                    meta.putAll(told);
                });
        meta.putAll(run.told());
        meta.keySet().removeAll(List.of(OperationTimes.DELAY, OperationTimes.ORIGIN, Fall.NAME));
        effective.operation(primitive, run.key()).map(op -> op.params().values().get(Fall.NAME))
                .ifPresent(fall -> meta.put(Fall.NAME, fall));
        if (run.task() != Task.STOP && run.task() != Task.DEMOTE && !run.isProbe()) {
            // An action that ends or finds an owner is never delayed.
            meta.putAll(effective.times(primitive, run.key()).meta());
        }
        stopReason(state, run).ifPresent(why -> meta.put("stop_reason", why));
        meta.put("on_node", state.self().name().value());
        meta.put("on_node_uuid", state.self().name().value());
        meta.put("timeout", Long.toString(run.timeout().toMillis()));
        meta.put("name", run.task().word());
        if (!run.interval().isZero()) {
            meta.put("interval", Long.toString(run.interval().toMillis()));
        }
        try {
            var call = new AgentCall(run.resource().value(), primitive.agent(), action(run.task()),
                    parameters, meta, withinLimits(run.timeout()));
            return Optional.of(run.isStart()
                    ? call.after(Admissions.of(state.cluster(), effective, primitive, state.self().name()))
                    : call);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * The reason for a stop, for agents that pass it on: the resource was deleted, or its node shuts down.
     */
    private static Optional<String> stopReason(LocalState state, Run run) {
        if (run.task() != Task.STOP) {
            return Optional.empty();
        }
        return state.cluster().configuration().primitive(run.resource()).isEmpty()
                ? Optional.of("deleted")
                : Optional.ofNullable(state.cluster().nodes().get(run.node()))
                        .filter(node -> node.presence() == NodeStatus.Presence.LEAVING).map(_ -> "shutdown");
    }

    private static Duration withinLimits(Duration timeout) {
        return timeout.compareTo(SHORTEST) < 0
                ? SHORTEST
                : timeout.compareTo(LONGEST) > 0 ? LONGEST : timeout;
    }

    /** The stop or demote of an isolation, or the start that ends a pause. */
    static Optional<AgentCall> outsideTransition(LocalState state, ResourceId resource, Task task) {
        return state.cluster().definition(resource).flatMap(primitive -> {
            var effective = new EffectiveAttributes(state.cluster().configuration(),
                    state.cluster().progress().transition().computedAt());
            var timeout = effective.timeout(primitive, Operation.key(task.word(), Duration.ZERO));
            return of(state, new Run(state.self().name(), state.mine(), resource, task, Duration.ZERO,
                    task == Task.STOP ? Role.STOPPED : task == Task.START ? Role.STARTED : Role.UNPROMOTED,
                    timeout));
        });
    }

    /**
     * The digest to record with a start, reload, probe or monitor, so that a changed definition is
     * noticed.
     */
    static String digest(LocalState state, Run run) {
        return bringsUp(run.task()) || run.task() == Task.MONITOR
                ? digest(state, run.resource(),
                        (effective, primitive, node) -> DefinitionDigests.of(effective, primitive, node, run))
                : "";
    }

    /** Whether the service runs with this task's parameters afterwards. */
    static boolean bringsUp(Task task) {
        return task == Task.START || task == Task.MIGRATE_FROM || task == Task.RELOAD;
    }

    /** The reloadable parameters and the digest of the others, to record with a start or reload. */
    static Reloadable reloadable(LocalState state, Run run, SortedSet<String> parameters) {
        return new Reloadable(parameters, digest(state, run.resource(), (effective, primitive,
                node) -> DefinitionDigests.ofOthers(effective, primitive, node, parameters)));
    }

    private interface Digest {

        String of(EffectiveAttributes effective, Primitive primitive, NodeFacts node);
    }

    private static String digest(LocalState state, ResourceId resource, Digest digest) {
        var effective = new EffectiveAttributes(state.cluster().configuration(),
                state.cluster().progress().transition().computedAt());
        return state.cluster().configuration().primitive(resource).map(
                primitive -> digest.of(effective, primitive, facts(state.cluster(), state.self().name())))
                .orElse("");
    }

    /**
     * A stop gets the parameters of the start, even if the configuration has changed since. So does the probe
     * of what is held over, which would otherwise miss it, and the start that resumes a pause.
     */
    private static SortedMap<String, String> parameters(LocalState state, EffectiveAttributes effective,
            Primitive primitive, Task task) {
        var hold = state.holds().of(primitive.id());
        var started = state.actions().started().getOrDefault(primitive.id(),
                state.holds().parameters().get(primitive.id()));
        if (started != null && (task == Task.STOP || task == Task.DEMOTE || task == Task.MIGRATE_TO
                || hold.filter(held -> held.isHeldOver() || held.stage() == Hold.Stage.PAUSED).isPresent())) {
            return started;
        }
        return effective.parameters(primitive, facts(state.cluster(), state.self().name()));
    }

    private static NodeFacts facts(ClusterState cluster, NodeName node) {
        var permanent = cluster.configuration().node(node).map(entry -> entry.attributes().values())
                .orElse(new TreeMap<>());
        return NodeFacts.of(node, permanent,
                Attributes.inForce(cluster, node, cluster.progress().transition().computedAt()));
    }

    private static AgentAction action(Task task) {
        return switch (task) {
            case START -> AgentAction.START;
            case STOP -> AgentAction.STOP;
            case MONITOR -> AgentAction.MONITOR;
            case PROMOTE -> AgentAction.PROMOTE;
            case DEMOTE -> AgentAction.DEMOTE;
            case NOTIFY -> AgentAction.NOTIFY;
            case RELOAD -> AgentAction.RELOAD_AGENT;
            case MIGRATE_TO -> AgentAction.MIGRATE_TO;
            case MIGRATE_FROM -> AgentAction.MIGRATE_FROM;
        };
    }
}
