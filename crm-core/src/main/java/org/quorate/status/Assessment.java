package org.quorate.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.Role;

/**
 * How the cluster is, in one word and its reasons.
 *
 * @param problems the worst first
 */
public record Assessment(Level level, List<String> problems) {

    /** How the note of a node begins whose replica is closed. Its status is then no proof of health. */
    public static final String UNWRITABLE_LOG = "this node cannot write its log";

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

    public static Assessment of(ClusterStatus status) {
        var critical = new ArrayList<String>();
        var degraded = new ArrayList<String>();
        if (!status.quorum().isQuorate()) {
            critical.add("no quorum");
        }
        logTrouble(status).ifPresent(degraded::add);
        status.touch().lapses()
                .forEach(lapse -> (lapse.isCritical() ? critical : degraded).add(lapse.text()));
        offline(status).stream().filter(node -> !status.touch().silences(node))
                .forEach(node -> degraded.add("node " + node + " is offline"));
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
        unpromoted(status).forEach(id -> critical.add(id + " has no promoted instance"));
        var level = !critical.isEmpty() ? Level.CRITICAL : degraded.isEmpty() ? Level.OK : Level.DEGRADED;
        critical.addAll(degraded);
        return new Assessment(level, List.copyOf(critical));
    }

    /** Present if the node that tells this status cannot write its log. */
    public static Optional<String> logTrouble(ClusterStatus status) {
        return Optional.of(UNWRITABLE_LOG)
                .filter(words -> status.remarks().notes().stream().anyMatch(note -> note.startsWith(words)));
    }

    /** The voters that are not up. */
    public static List<String> offline(ClusterStatus status) {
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
        } else if (!resource.isSound()) {
            boolean serves = resource.running().stream()
                    .anyMatch(place -> place.health() == ResourceLine.Health.SOUND);
            boolean isMinor = serves || resource.agent().orElse("").startsWith("stonith:")
                    || resource.isUnmanaged();
            (isMinor ? degraded : critical).add(id + (resource.running().isEmpty()
                    ? " is stopped"
                    : " has failed"));
        } else if (!resource.troubles().failures().isEmpty()) {
            degraded.add(id + " has failed on " + resource.troubles().failures().getFirst().node());
        } else if (!resource.troubles().blocked().isEmpty() && !resource.isStopWanted()
                && status.transition().isSettled()) {
            degraded.add(id + " is blocked");
        } else if (!resource.troubles().warnings().isEmpty()) {
            degraded.add(id + " is degraded");
        } else if ((resource.isUnmanaged() || resource.isInMaintenance())
                && !status.remarks().isInMaintenance()) {
            degraded.add(id + " is not managed");
        }
    }

    /** The promotable clones that run and serve nobody. */
    public static List<String> unpromoted(ClusterStatus status) {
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
                if (place.role() == Role.PROMOTED) {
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
