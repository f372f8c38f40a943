package org.quorate.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Urgency;
import org.quorate.agent.check.CheckSettings;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.work.Work;

/**
 * The resources that the log has as stopped on this node. A package's upgrade or an operator may start one
 * all the same, so the node probes them from time to time (docs/design/executor.md).
 */
public final class IdleResources {

    private IdleResources() {}

    /** The probe, if the resource is idle here and no action is about to change that. */
    public static Optional<AgentCall> probe(LocalState state, ResourceId id) {
        var cluster = state.cluster();
        var known = cluster.resource(id).on(state.self().name());
        // A stopped resource has a record only if its agent could not look, as when its software is missing.
        if (!(state.phase() instanceof LocalState.Phase.In(_, var intent)) || intent != LocalState.Intent.STAY
                || !(known.activity() instanceof Activity.Inactive) || !known.operations().isEmpty()
                || state.holds().of(id).isPresent()
                || !cluster.progress().transition().with(id).stream().allMatch(cluster.progress()::hasEnded)
                || state.holdings().isLeftAlone(id)) {
            return Optional.empty();
        }
        var attributes = new EffectiveAttributes(cluster.configuration(),
                cluster.progress().transition().computedAt());
        return cluster.configuration().primitive(id)
                .filter(primitive -> !primitive.isFenceDevice()
                        && !primitive.agent().equals(CheckSettings.AGENT))
                .flatMap(primitive -> Calls.of(state, new Work.Run(state.self().name(), state.mine(), id,
                        Work.Task.MONITOR, Duration.ZERO, Role.STOPPED,
                        attributes.timeout(primitive, "monitor_0"))))
                .map(call -> call.with(Urgency.BACKGROUND));
    }

    /** Has the cluster probe a resource that was found running. It then deals with it as with any copy. */
    public static Command refresh(LocalState state, ResourceId id, Instant now) {
        return new Command.Forget("idle-" + state.self().name() + "-" + now.toEpochMilli(),
                Command.What.REFRESH, List.of(id), List.of(state.self().name()), now);
    }
}
