package org.quorate.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.Role;
import org.quorate.state.NodeStatus;
import org.quorate.status.ClusterProblem.Kind;

/** The one list of rules that find the problems in a status. */
record ProblemSearch(ClusterStatus status) {

    private static final String NO_QUORUM = "no quorum";

    List<ClusterProblem> all(Outlook outlook) {
        var found = new ArrayList<ClusterProblem>();
        var remarks = status.remarks();
        ofQuorum().ifPresent(found::add);
        remarks.disproved().forEach(why -> found.add(new ClusterProblem(Kind.FENCE_DEVICE_DISPROVED, why)));
        if (remarks.caveats().contains(Caveat.LOG_UNWRITABLE)) {
            found.add(new ClusterProblem(Kind.LOG_UNWRITABLE, Caveat.LOG_UNWRITABLE.text()));
        }
        if (remarks.caveats().contains(Caveat.AWAITS_UPGRADE)) {
            found.add(new ClusterProblem(Kind.AWAITS_UPGRADE, Caveat.AWAITS_UPGRADE.text()));
        }
        status.touch().lapses().forEach(lapse -> found.add(ofLapse(lapse)));
        status.offline().forEach(node -> found.add(ofAbsence(node)));
        setAside().forEach(what -> found.add(new ClusterProblem(Kind.SET_ASIDE, what)));
        status.primitives().forEach(resource -> ofResource(resource).ifPresent(found::add));
        goingDown().forEach(what -> found.add(new ClusterProblem(Kind.RESOURCE_GOING_DOWN, what)));
        unpromoted().forEach(
                id -> found.add(new ClusterProblem(Kind.NOT_PROMOTED, id + " has no promoted instance")));
        remarks.endangered().forEach(id -> found.add(new ClusterProblem(Kind.RESOURCE_UNSAFE,
                id + " is unsafe", id + " is unsafe (see: crm status)")));
        outlook.exposed().forEach(
                loss -> found.add(new ClusterProblem(Kind.EXPOSED, loss, loss + " (see: crm survive)")));
        return List.copyOf(found);
    }

    private Optional<ClusterProblem> ofQuorum() {
        if (status.quorum().isQuorate()) {
            return Optional.empty();
        }
        if (status.hasRestarted()) {
            return Optional.of(new ClusterProblem(Kind.RESTARTED, Caveat.RESTARTED.text(), NO_QUORUM));
        }
        return Optional.of(status.awaitsDaemon()
                ? new ClusterProblem(Kind.AWAITS_DAEMON, "no quorum while a daemon starts", NO_QUORUM)
                : new ClusterProblem(Kind.NO_QUORUM, NO_QUORUM));
    }

    private static ClusterProblem ofLapse(Lapse lapse) {
        var lesser = lapse.kind() == Lapse.Kind.CATCHES_UP ? Kind.CATCHING_UP : Kind.LAPSE;
        return new ClusterProblem(lapse.isCritical() ? Kind.CRITICAL_LAPSE : lesser, lapse.text(),
                lapse.withAdvice());
    }

    private ClusterProblem ofAbsence(String node) {
        boolean restarts = status.node(node).filter(line -> line.is(NodeStatus.Presence.RESTARTING))
                .isPresent();
        return new ClusterProblem(status.touch().silences(node) ? Kind.NODE_UNHEARD : Kind.NODE_OFFLINE,
                "node " + node + (restarts ? " restarts its daemon" : " is offline"));
    }

    private List<String> setAside() {
        var found = new ArrayList<String>();
        for (var node : status.nodes()) {
            if (node.isUp() && (node.isStandby() || node.isInMaintenance())) {
                found.add("node " + node.name() + " is in " + (node.isStandby() ? "standby" : "maintenance"));
            }
        }
        if (status.remarks().isInMaintenance()) {
            found.add("the cluster is in maintenance");
        }
        return found;
    }

    private Optional<ClusterProblem> ofResource(ResourceLine resource) {
        return resource.isSound()
                ? doubt(resource)
                        .map(words -> new ClusterProblem(Kind.RESOURCE_DOUBTFUL, resource.id() + words))
                : Optional.of(ofUnsound(resource));
    }

    private ClusterProblem ofUnsound(ResourceLine resource) {
        var id = resource.id();
        var asFault = id + " is failed or stopped (see: crm resource why " + id + ")";
        boolean runsNowhere = resource.running().isEmpty();
        if (runsNowhere && resource.shape() instanceof ResourceLine.Orphan) {
            return new ClusterProblem(Kind.RESOURCE_UNKNOWN, id + " is deleted, but may still run", asFault);
        }
        if (runsNowhere && isBeingProbed(resource)) {
            return new ClusterProblem(Kind.RESOURCE_UNKNOWN, id + " is being probed", asFault);
        }
        boolean serves = resource.running().stream()
                .anyMatch(place -> place.health() == ResourceLine.Health.SOUND);
        boolean isFenceDevice = resource.agent().orElse("").startsWith("stonith:");
        return new ClusterProblem(
                serves || isFenceDevice || resource.isUnmanaged()
                        ? Kind.RESOURCE_IMPAIRED
                        : Kind.RESOURCE_DOWN,
                id + (runsNowhere ? " is stopped" : " has failed"), asFault);
    }

    /** The first thing that speaks against a sound resource, as the rest of a phrase. */
    private Optional<String> doubt(ResourceLine resource) {
        var troubles = resource.troubles();
        if (isBeingProbed(resource)) {
            return Optional.of(" is being probed");
        }
        if (!troubles.realFailures().isEmpty()) {
            return Optional.of(" has failed on " + troubles.realFailures().getFirst().node());
        }
        if (!troubles.blocked().isEmpty() && !resource.isStopWanted() && status.transition().isSettled()) {
            return Optional.of(" is blocked");
        }
        if (!troubles.warnings().isEmpty() || !troubles.failures().isEmpty()) {
            return Optional.of(" is degraded");
        }
        boolean isLeftAlone = resource.isUnmanaged() || resource.isInMaintenance();
        return Optional.of(" is not managed").filter(_ -> isLeftAlone && !status.remarks().isInMaintenance());
    }

    /** A node that has returned asks the agents what it runs. That may be the only instance, or a second. */
    private boolean isBeingProbed(ResourceLine resource) {
        return resource.troubles().unknownOn().stream().flatMap(node -> status.node(node).stream())
                .anyMatch(NodeLine::isUp) && !status.transition().isSettled();
    }

    /** The state has a service as running until its stop or demotion has ended, which can take minutes. */
    private List<String> goingDown() {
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
    private List<String> unpromoted() {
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
                if (place.role() == Role.PROMOTED || isBeingProbed(resource)) {
                    served.add(clone);
                } else if (place.role() == Role.UNPROMOTED && mayBePromoted) {
                    waiting.add(clone);
                }
            }
        }
        waiting.removeAll(served);
        return List.copyOf(waiting);
    }
}
