package org.quorate.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.model.Role;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;

/**
 * How the cluster is, in one word and its reasons.
 *
 * @param problems the worst first
 */
public record Assessment(Level level, List<String> problems) {

    /** How the note of a node begins whose replica is closed. Its status is then no proof of health. */
    public static final String UNWRITABLE_LOG = "this node cannot write its log";

    /** The note of a daemon that answers before it has read all of its log and heard its peers. */
    public static final String RESTARTED = "this daemon has just restarted, and is not up to date yet";

    /** A node has its lease this long after it asked to join. The request can be 4 s on its way. */
    private static final Duration FIRST_LEASE = Duration.ofSeconds(5);

    /** How bad it is. */
    public enum Level {

        /** All that should run does, on a whole cluster. */
        OK,
        /** The services run, but something is missing or held back. */
        DEGRADED,
        /** A service may be down, or none could be recovered. */
        CRITICAL;

        /** The exit code of a check for Nagios. */
        public int code() {
            return switch (this) {
                case OK -> 0;
                case DEGRADED -> 1;
                case CRITICAL -> 2;
            };
        }
    }

    /** Without regard to what one more loss would do. */
    public static Assessment of(ClusterStatus status) {
        return of(status, Outlook.NONE);
    }

    public static Assessment of(ClusterStatus status, Outlook outlook) {
        if (hasRestarted(status)) {
            return new Assessment(Level.DEGRADED, List.of(RESTARTED));
        }
        var critical = new ArrayList<String>();
        var degraded = new ArrayList<String>();
        if (awaitsDaemon(status)) {
            degraded.add("no quorum while a daemon starts");
        } else if (!status.quorum().isQuorate()) {
            critical.add("no quorum");
        }
        critical.addAll(status.remarks().disproved());
        logTrouble(status).ifPresent(degraded::add);
        status.touch().lapses()
                .forEach(lapse -> (lapse.isCritical() ? critical : degraded).add(lapse.text()));
        offline(status).stream().filter(node -> !status.touch().silences(node))
                .forEach(node -> degraded.add("node " + node + absence(status, node)));
        for (var node : status.nodes()) {
            if (node.isUp() && (node.isStandby() || node.isInMaintenance())) {
                degraded.add(
                        "node " + node.name() + " is in " + (node.isStandby() ? "standby" : "maintenance"));
            }
        }
        if (status.remarks().isInMaintenance()) {
            degraded.add("the cluster is in maintenance");
        }
        for (var resource : status.primitives()) {
            assess(status, resource, critical, degraded);
        }
        degraded.addAll(goingDown(status));
        unpromoted(status).forEach(id -> critical.add(id + " has no promoted instance"));
        status.remarks().endangered().forEach(id -> degraded.add(id + " is unsafe"));
        degraded.addAll(outlook.exposed());
        var level = !critical.isEmpty() ? Level.CRITICAL : degraded.isEmpty() ? Level.OK : Level.DEGRADED;
        critical.addAll(degraded);
        return new Assessment(level, List.copyOf(critical));
    }

    /**
     * The problems for which {@code status simple} warns and {@code cluster health} fails, with advice. They
     * leave out what is over or was asked for, such as a counted failure or a standby.
     */
    public static List<String> faults(ClusterStatus status, Outlook outlook) {
        var found = new ArrayList<String>(status.quorum().isQuorate() ? List.of() : List.of("no quorum"));
        found.addAll(status.remarks().disproved());
        logTrouble(status).ifPresent(found::add);
        if (!status.touch().catchesUp()) {
            status.touch().lapses().forEach(lapse -> found.add(lapse.withAdvice()));
        }
        offline(status).forEach(node -> found.add("node " + node + absence(status, node)));
        status.primitives().stream().filter(resource -> !resource.isSound()).map(ResourceLine::id)
                .forEach(id -> found.add(id + " is failed or stopped (see: crm resource why " + id + ")"));
        unpromoted(status).forEach(id -> found.add(id + " has no promoted instance"));
        status.remarks().endangered().forEach(id -> found.add(id + " is unsafe (see: crm status)"));
        outlook.exposed().forEach(loss -> found.add(loss + " (see: crm survive)"));
        return found;
    }

    /** Whether the quorum lacks only a daemon that restarts as planned, or has just joined. */
    public static boolean awaitsDaemon(ClusterStatus status) {
        Predicate<NodeLine> isStarting = node -> isStarting(status, node);
        long expected = status.nodes().stream().filter(isStarting.or(NodeLine::isUp)).count();
        return hasRestarted(status) || (!status.quorum().isQuorate()
                && status.nodes().stream().anyMatch(isStarting) && expected >= status.quorum().majority());
    }

    /** Whether some daemon restarts as planned, or has just joined. Time alone ends that. */
    public static boolean hasStartingDaemon(ClusterStatus status) {
        return hasRestarted(status) || status.nodes().stream().anyMatch(node -> isStarting(status, node));
    }

    private static boolean isStarting(ClusterStatus status, NodeLine node) {
        return node.life().flatMap(NodeLine.Life::since)
                .map(since -> Duration.between(since, status.source().at()).abs())
                .filter(age -> node.is(NodeStatus.Presence.RESTARTING)
                        ? age.compareTo(Command.NodeRestarting.WINDOW) < 0
                        : node.isUp() && age.compareTo(FIRST_LEASE) < 0)
                .isPresent();
    }

    private static boolean hasRestarted(ClusterStatus status) {
        return status.remarks().notes().contains(RESTARTED);
    }

    private static String absence(ClusterStatus status, String node) {
        return status.node(node).filter(line -> line.is(NodeStatus.Presence.RESTARTING)).isPresent()
                ? " restarts its daemon"
                : " is offline";
    }

    /** A node that has returned asks the agents what it runs. That may be the only instance, or a second. */
    private static boolean isBeingProbed(ClusterStatus status, ResourceLine resource) {
        return resource.troubles().unknownOn().stream().flatMap(node -> status.node(node).stream())
                .anyMatch(NodeLine::isUp) && !status.transition().isSettled();
    }

    /** Present if the node that tells this status cannot write its log. */
    private static Optional<String> logTrouble(ClusterStatus status) {
        return Optional.of(UNWRITABLE_LOG)
                .filter(words -> status.remarks().notes().stream().anyMatch(note -> note.startsWith(words)));
    }

    /** The voters that are not up. */
    static List<String> offline(ClusterStatus status) {
        var quorum = status.quorum();
        return status.nodes().stream()
                .filter(node -> !node.isUp()
                        && (quorum.voterNames().contains(node.name()) || quorum.awaits(node.name())))
                .map(NodeLine::name).toList();
    }

    private static void assess(ClusterStatus status, ResourceLine resource, List<String> critical,
            List<String> degraded) {
        var id = resource.id();
        if (resource.shape() instanceof ResourceLine.Orphan && resource.running().isEmpty()) {
            degraded.add(id + " is deleted, but may still run");
        } else if (!resource.isFailing() && isBeingProbed(status, resource)) {
            degraded.add(id + " is being probed");
        } else if (!resource.isSound()) {
            boolean serves = resource.running().stream()
                    .anyMatch(place -> place.health() == ResourceLine.Health.SOUND);
            boolean isMinor = serves || resource.agent().orElse("").startsWith("stonith:")
                    || resource.isUnmanaged();
            (isMinor ? degraded : critical).add(id + (resource.running().isEmpty()
                    ? " is stopped"
                    : " has failed"));
        } else if (!resource.troubles().realFailures().isEmpty()) {
            degraded.add(id + " has failed on " + resource.troubles().realFailures().getFirst().node());
        } else if (!resource.troubles().blocked().isEmpty() && !resource.isStopWanted()
                && status.transition().isSettled()) {
            degraded.add(id + " is blocked");
        } else if (!resource.troubles().warnings().isEmpty() || !resource.troubles().failures().isEmpty()) {
            degraded.add(id + " is degraded");
        } else if ((resource.isUnmanaged() || resource.isInMaintenance())
                && !status.remarks().isInMaintenance()) {
            degraded.add(id + " is not managed");
        }
    }

    /** The state has a service as running until its stop or demotion has ended, which can take minutes. */
    private static List<String> goingDown(ClusterStatus status) {
        var ongoing = Map.of("stop", " is stopping on ", "demote", " is being demoted on ");
        var wanted = new HashMap<String, List<String>>();
        status.primitives().stream().filter(resource -> resource.agent().isPresent() && resource.isSound()
                && !resource.isStopWanted()).forEach(resource -> wanted.put(resource.id(), resource.nodes()));
        return status.transition().pending().stream()
                .filter(action -> action.isRunning() && ongoing.containsKey(action.does())
                        && wanted.getOrDefault(action.resource(), List.of()).contains(action.node()))
                .map(action -> action.resource() + ongoing.get(action.does()) + action.node()).toList();
    }

    /** The promotable clones that run and serve nobody. */
    private static List<String> unpromoted(ClusterStatus status) {
        var waiting = new TreeSet<String>();
        var served = new HashSet<String>();
        var containers = new HashMap<String, String>();
        status.resources().forEach(resource -> containers.put(resource.id(), resource.container()));
        for (var resource : status.primitives()) {
            if (resource.container().isEmpty()) {
                continue;
            }
            var clone = containers.getOrDefault(resource.container(), "").isEmpty()
                    ? resource.container()
                    : containers.getOrDefault(resource.container(), "");
            boolean mayBePromoted = resource.shape() instanceof ResourceLine.Primitive primitive
                    && !Set.of(Role.UNPROMOTED, Role.STOPPED)
                            .contains(Role.parse(primitive.targetRole()).orElse(Role.STARTED));
            for (var place : resource.running()) {
                if (place.role() == Role.PROMOTED || isBeingProbed(status, resource)) {
                    served.add(clone);
                } else if (place.role() == Role.UNPROMOTED && mayBePromoted) {
                    waiting.add(clone);
                }
            }
        }
        waiting.removeAll(served);
        return List.copyOf(waiting);
    }

    /** The first few problems, as one phrase. */
    public String summary() {
        return String.join("; ", problems.subList(0, Math.min(3, problems.size())))
                + (problems.size() > 3 ? "; and " + (problems.size() - 3) + " more" : "");
    }
}
