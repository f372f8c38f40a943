package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.state.NodeStatus;

/**
 * Finds what is worth an alert and is in no log entry: the loss and return of quorum, and a resource that
 * stays blocked. Every node tells of its own quorum. The first data node that is up tells of resources.
 *
 * @param seen since when each trouble has lasted, by the resource; the empty name stands for the quorum
 * @param told those that an alert has been sent for
 */
public record Alarms(Map<String, Instant> seen, Set<String> told, boolean hadQuorum) {

    public static final Alarms NONE = new Alarms(Map.of(), Set.of(), false);

    private static final String QUORUM = "";
    /** A shorter time without quorum is a hiccup, or an election. */
    private static final Duration QUORUM_LOST = Duration.ofSeconds(2);
    /** Machines that boot together need this long to find each other. */
    private static final Duration QUORUM_NEVER = Duration.ofMinutes(1);
    /** Longer than the usual grace and fencing. */
    private static final Duration BLOCKED = Duration.ofSeconds(15);

    /** The next state, and the events as variables for an alert agent, without the prefix. */
    public record Step(Alarms alarms, List<Map<String, String>> events) {}

    /** Whether time alone may lead to an alert. */
    public boolean isWaiting() {
        return !told.containsAll(seen.keySet());
    }

    /** Looks at a status. {@code now} is of a clock that never steps; only its differences count. */
    public Step step(ClusterStatus status, Instant now) {
        var troubles = troubles(status);
        var since = new TreeMap<String, Instant>();
        var raised = new TreeSet<String>();
        var events = new ArrayList<Map<String, String>>();
        troubles.forEach((name, text) -> {
            since.put(name, seen.getOrDefault(name, now));
            boolean isDue = !now.isBefore(seen.getOrDefault(name, now)
                    .plus(!name.equals(QUORUM) ? BLOCKED : hadQuorum ? QUORUM_LOST : QUORUM_NEVER));
            if (isDue && !told.contains(name)) {
                events.add(event(status, name, "1", text));
            }
            if (isDue || told.contains(name)) {
                raised.add(name);
            }
        });
        if (tellsOfResources(status) && mayBeBlockedAgain(status.transition())) {
            seen.keySet().stream().filter(name -> !name.equals(QUORUM))
                    .forEach(name -> since.put(name, seen.getOrDefault(name, now)));
            told.stream().filter(name -> !name.equals(QUORUM)).forEach(raised::add);
        }
        if (told.contains(QUORUM) && !status.quorum().isQuorate()) {
            raised.add(QUORUM);
        }
        new TreeSet<>(told).stream().filter(
                name -> !raised.contains(name) && (name.equals(QUORUM) || tellsOfResources(status)))
                .forEach(name -> events.add(event(status, name, "0", name.equals(QUORUM)
                        ? "quorum is back"
                        : "no longer blocked")));
        return new Step(new Alarms(since, raised, hadQuorum || status.quorum().isQuorate()), events);
    }

    /**
     * The plan of each new attempt to fence blocks nothing, because it assumes success. So a block has ended
     * only if no fencing is under way, and no decision is due.
     */
    private static boolean mayBeBlockedAgain(TransitionStatus transition) {
        return !transition.isSettled() && (transition.pending().isEmpty() || transition.failed() > 0
                || transition.pending().stream().anyMatch(action -> !action.target().isEmpty()));
    }

    private static SortedMap<String, String> troubles(ClusterStatus status) {
        var troubles = new TreeMap<String, String>();
        if (!status.quorum().isQuorate() && !status.awaitsDaemon() && status
                .node(status.source().node())
                .filter(self -> self.is(NodeStatus.Presence.LEAVING)).isEmpty()) {
            troubles.put(QUORUM,
                    "quorum is lost; not heard: " + status.offline().stream()
                            .filter(node -> !node.equals(status.source().node()))
                            .collect(Collectors.joining(" "))
                            + served(status) + "; see crm status");
        }
        for (var resource : tellsOfResources(status) ? status.primitives() : List.<ResourceLine>of()) {
            resource.troubles().blocked().stream().findFirst()
                    .filter(_ -> !resource.isUnmanaged() && !resource.isInMaintenance())
                    .ifPresent(why -> troubles.put(resource.id(), why));
        }
        return troubles;
    }

    private static String served(ClusterStatus status) {
        var served = status.runningForCertain();
        return !status.quorum().isPair()
                ? ""
                : "; this node runs " + (served.isEmpty() ? "nothing" : String.join(", ", served));
    }

    private static boolean tellsOfResources(ClusterStatus status) {
        return status.quorum().isQuorate()
                && status.nodes().stream().filter(node -> node.isUp() && !node.isArbiter()).findFirst()
                        .filter(node -> node.name().equals(status.source().node())).isPresent();
    }

    private static Map<String, String> event(ClusterStatus status, String name, String code, String text) {
        return name.equals(QUORUM)
                ? Map.of("kind", "quorum", "node", status.source().node(), "rc", code, "desc", text)
                : Map.of("kind", "blocked", "node", status.source().node(), "rsc", name, "rc", code, "desc",
                        text);
    }
}
