package org.quorate.simulation.world;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Work;

/**
 * What the documentation promises a resource on a node whose lease has ended. The harm invariants compare the
 * product with this, so it is derived from the configuration and the set-up, never from the stored terms. All
 * times are in nanoseconds.
 *
 * @param grace how long after the loss no other node claims it
 * @param runs how long after the lease it is left running
 * @param lives how long after the lease it is at most paused
 * @param stops how long after the lease a stop may take its time
 */
public record Promise(long grace, long runs, long lives, long stops) {

    /** Longer than any run, and safe to add to a time. */
    public static final long FOR_EVER = Long.MAX_VALUE / 4;
    static final Promise NONE = new Promise(0, 0, 0, 0);
    public static final Promise UNTOUCHED = new Promise(FOR_EVER, FOR_EVER, FOR_EVER, FOR_EVER);
    static final long DEFAULT_GRACE = 5_000_000_000L;

    private static final long STOP_BEFORE_RESET = 5_000_000_000L;
    /** Without a deadline a new daemon does not know the last lease, and counts from its own start. */
    private static final long LEASE_AND_BUDGET = 1_000_000_000L;
    private static final long DEFAULT_QUORUM_GRACE = 60_000_000_000L;

    /** The promise for a resource that the machine may own. */
    static Promise of(ClusterState state, ResourceId resource, Machine machine) {
        var world = machine.world();
        var configuration = state.configuration();
        if (isMigrating(state)) {
            return NONE;
        }
        if (isUnmanaged(configuration, resource)) {
            return UNTOUCHED;
        }
        if (world.claim(resource) == Claim.NOTHING) {
            return new Promise(0, FOR_EVER, FOR_EVER, FOR_EVER);
        }
        var family = world.cib().family(resource);
        long grace = family.stream().mapToLong(member -> grace(configuration, member, machine)).max()
                .orElse(0);
        if (isPair(state)) {
            return new Promise(grace, FOR_EVER, FOR_EVER, FOR_EVER);
        }
        long quorumGrace = quorumGrace(configuration);
        boolean isKillable = family.stream().noneMatch(
                member -> world.power().isUnkillable(member) || fallsToWatchdog(state, member, machine));
        if (!world.power().isGuarded(machine.name())
                || (!isKillable && !world.graces().hasWatchdog(machine.name()))) {
            long runs = Math.max(0, quorumGrace - LEASE_AND_BUDGET);
            return new Promise(grace, runs, runs, FOR_EVER);
        }
        long runs = isQuorumGivenUp(state, world) ? Math.max(grace, quorumGrace) : grace;
        boolean isPaused = isKillable
                && family.stream().allMatch(member -> isPaused(configuration, member, machine)
                        && isSettled(state, member, machine));
        // A service that has escaped the guardian has no deadline either.
        long early = family.stream().anyMatch(machine.services()::hasEscaped) ? LEASE_AND_BUDGET : 0;
        long lives = Math.max(0, Math.max(runs, quorumGrace) - early);
        return new Promise(grace, Math.min(runs, lives), isPaused ? lives : Math.min(runs, lives),
                isKillable ? runs : runs + STOP_BEFORE_RESET - machine.guardian().beyondBudget());
    }

    /** What has escaped the guardian is left to the watchdog, as data is, until the cluster restarts it. */
    private static boolean fallsToWatchdog(ClusterState state, ResourceId resource, Machine machine) {
        return machine.world().graces().hasWatchdog(machine.name())
                && (machine.services().hasEscaped(resource)
                        || state.resource(resource).owners().stream().anyMatch(
                                owner -> owner.node().equals(machine.name())
                                        && owner.isProtectedBy(PossibleOwner.Protection.RESET)));
    }

    /** Whether at most two data nodes vote under the rules of a pair, and one is not alone for good. */
    static boolean isPair(ClusterState state) {
        var voters = state.voters();
        return voters.hasPairRules() && voters.all().size() > 1 && voters.names().size() <= 2
                && voters.names().stream().allMatch(name -> name.value().startsWith("n"));
    }

    public static boolean isUnmanaged(Configuration configuration, ResourceId resource) {
        return OptionCatalog.isOn(configuration, "maintenance-mode")
                || meta(configuration, resource, "is-managed").filter("false"::equals).isPresent();
    }

    /** The shortest silence for which a node is fenced, whatever it runs. */
    public static long beforeFencing(Configuration configuration) {
        return nanos(configuration.rscDefaults().stream().map(set -> set.values().get("grace"))
                .filter(Objects::nonNull).findFirst()).orElse(DEFAULT_GRACE);
    }

    static long quorumGrace(Configuration configuration) {
        return nanos(configuration.properties().stream().map(set -> set.values().get("quorum-grace"))
                .filter(Objects::nonNull).findFirst()).orElse(DEFAULT_QUORUM_GRACE);
    }

    /** Whether the voters that neither leave, restart nor are away are no majority. */
    static boolean isQuorumGivenUp(ClusterState state, World world) {
        var voters = state.voters().areKnown() ? state.voters().names() : world.voters();
        return voters.stream().map(voter -> state.nodes().get(voter))
                .filter(node -> node != null && node.presence() == NodeStatus.Presence.MEMBER)
                .count() <= voters.size() / 2;
    }

    static long grace(Configuration configuration, ResourceId resource, Machine machine) {
        return nanos(meta(configuration, resource, "grace"))
                .orElse(machine.world().power().isEndedByWaiting(resource, machine.name())
                        ? 0
                        : DEFAULT_GRACE);
    }

    private static boolean isPaused(Configuration configuration, ResourceId resource, Machine machine) {
        return machine.world().graces().canPause(machine.name()) && !machine.world().hasRoles(resource)
                && meta(configuration, resource, "allow-migrate").isEmpty()
                && meta(configuration, resource, "on-lease-loss").filter("stop"::equals).isEmpty();
    }

    /** Whether the resource has no other possible owner, and is not about to be stopped. */
    private static boolean isSettled(ClusterState state, ResourceId resource, Machine machine) {
        return state.resource(resource).owners().stream()
                .allMatch(owner -> owner.node().equals(machine.name()))
                && state.progress().transition().actions().stream()
                        .noneMatch(action -> action.work() instanceof Work.Run run
                                && run.task() == Work.Task.STOP
                                && run.resource().equals(resource) && !state.progress().hasEnded(action));
    }

    private static boolean isMigrating(ClusterState state) {
        return state.progress().transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Work.Run run
                        && !state.progress().hasEnded(action)
                        && (run.task() == Work.Task.MIGRATE_TO || run.task() == Work.Task.MIGRATE_FROM));
    }

    private static Optional<String> meta(Configuration configuration, ResourceId resource, String name) {
        return MetaAttributes.unconditional(configuration, resource.resource(), name);
    }

    private static Optional<Long> nanos(Optional<String> duration) {
        return duration.flatMap(Durations::parse).map(Duration::toNanos);
    }

    Promise withoutPause() {
        return new Promise(grace, runs, runs, stops);
    }

    /** What holds while the node may obey either promise. */
    Promise orWeaker(Promise other) {
        return new Promise(Math.min(grace, other.grace), Math.min(runs, other.runs),
                Math.min(lives, other.lives), Math.min(stops, other.stops));
    }
}
