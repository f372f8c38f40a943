package org.quorate.node;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agent.ExitCode;
import org.quorate.decision.StopgapPlan.Kept;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Work;

/**
 * What a node of a pair keeps without a majority. Nobody can take that over while this machine is on, so its
 * {@link Stopgap} monitors it and restarts it in place (docs/design/pair.md).
 */
final class KeptResources {

    /** After a hiccup or a restart of the daemon, the majority is back by then and does that itself. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private KeptResources() {}

    /**
     * When a stopgap begins that has nothing to serve. That costs the incarnation, so a member, whose
     * monitors still run, begins it only after a failure. A daemon that has not joined has no monitors.
     */
    static OptionalLong dueAt(NodeStep step) {
        if (step.state.stopgap().isPresent() || step.holdsLease() || !Pairs.isPair(step.cluster())
                || Stopgaps.areWanted(step.cluster())) {
            return OptionalLong.empty();
        }
        var watched = watched(step);
        return switch (step.state.phase()) {
            case Phase.In _ when watched.stream().anyMatch(id -> needsCare(step, id)) ->
                OptionalLong.of(step.state.lease().untilBootNanos() + PATIENCE.toNanos());
            case Phase.Joining joining -> watched.stream()
                    .mapToLong(id -> step.holds().of(id).orElseThrow().cap()).filter(cap -> cap != Hold.NEVER)
                    .map(since -> Math.max(since, joining.since()) + PATIENCE.toNanos()).min();
            case Phase.In _,Phase.Isolating _,Phase.Gone _,Phase.Away _ -> OptionalLong.empty();
        };
    }

    private static boolean needsCare(NodeStep step, ResourceId id) {
        var offered = step.state.outbox().open().values().stream().map(NodeEffect.Submit::command)
                .flatMap(command -> command instanceof Command.MonitorChanged changed
                        && changed.resource().equals(id) ? Stream.of(changed.result()) : Stream.empty());
        var waiting = step.state.monitors().values().stream().filter(monitor -> monitor.resource().equals(id))
                .flatMap(monitor -> monitor.waiting().stream());
        // The log may have the failure already, or an action that needs a lease, such as the first monitor.
        return Stream.concat(offered, waiting).anyMatch(result -> !ExitCode.of(result.exit()).isHealthy())
                || step.cluster().resource(id).on(step.self()).activity() instanceof Activity.Failing
                || step.cluster().progress().transition().with(id).stream()
                        .anyMatch(action -> action.work().runsOn().equals(step.self())
                                && !step.cluster().progress().hasEnded(action));
    }

    /** The resources that have no deadline here, and that the stopgap does not serve anyway. */
    static SortedSet<ResourceId> watched(NodeStep step) {
        var cluster = step.cluster();
        var watched = new TreeSet<>(step.holds().all().keySet());
        watched.removeIf(id -> !Pairs.isPair(cluster) || !isKept(step, id)
                || !Stopgaps.needsMajority(cluster.configuration(), id)
                || cluster.configuration().primitive(id).filter(one -> !one.isFenceDevice()).isEmpty());
        return watched;
    }

    static boolean isKept(NodeStep step, ResourceId id) {
        return step.holds().of(id)
                .filter(hold -> hold.stage() == Hold.Stage.RUNNING && hold.guard() == Guard.KEEP).isPresent();
    }

    /**
     * Whether this incarnation has the resource, and has begun nothing on it that the log may know more of.
     * The peer may have applied the result of a stop that this node has not, and run the resource now.
     */
    static boolean isSteady(NodeStep step, ResourceId id) {
        var progress = step.cluster().progress();
        var activity = step.cluster().resource(id).on(step.self()).activity();
        return step.state.phase() instanceof Phase.In
                && step.holds().of(id).filter(hold -> !hold.isHeldOver()).isPresent()
                && (activity instanceof Activity.Active || activity instanceof Activity.Failing)
                && progress.transition().with(id).stream()
                        .noneMatch(action -> action.work() instanceof Work.Run run && !run.isRecurring()
                                && !progress.hasEnded(action) && step.state.actions().hasSeen(action.id()));
    }

    /** What is kept at the beginning of a stopgap. */
    static Kept atFirst(NodeStep step) {
        return vouched(step, new Kept(watched(step), new TreeSet<>()), id -> isSteady(step, id));
    }

    /** What the stopgap's own probe has found running, no stop has given away. */
    static Kept afterProbes(NodeStep step, Kept kept, ClusterState copy) {
        return vouched(step, kept,
                id -> copy.resource(id).on(step.self()).activity() instanceof Activity.Active);
    }

    /**
     * A promotion needs the log, and a start would undo the peer's fencing by a device that cuts this node
     * off its storage. So neither is restarted.
     */
    private static Kept vouched(NodeStep step, Kept kept, Predicate<ResourceId> isOurs) {
        var cluster = step.cluster();
        var restarted = new TreeSet<>(kept.watched());
        restarted.removeIf(id -> !(kept.restarted().contains(id) || isOurs.test(id)) || !isKept(step, id)
                || cluster.configuration().cloneOf(id).filter(Resource.Clone::isPromotable).isPresent()
                || OtherOwner.isAnyElsewhere(cluster, id, step.self()));
        if (!restarted.isEmpty() && FabricFencing.isUsed(cluster.configuration(),
                new EffectiveAttributes(cluster.configuration(), step.now.wall()))) {
            restarted.clear();
        }
        return new Kept(kept.watched(), restarted);
    }
}
