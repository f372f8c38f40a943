package org.quorate.state.ownership;

import java.time.Duration;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.RuleChange;

/**
 * The failure detection that the cluster finds for itself while the property is not set
 * (docs/design/leases.md). Any node's stalls raise it, and only the calm of all members halves it.
 */
public final class FoundDetection {

    public static final Duration LONGEST = Duration.ofSeconds(10);

    private static final String PROPERTY = "failure-detection";
    /** The lower value that a member's delays of a week would have fitted. */
    private static final NodeTime CALM = new NodeTime("#calm", LONGEST, RuleChange.EVIDENCE);

    private FoundDetection() {}

    /** What an edit leaves of it. A user's value replaces it, and a whole new configuration does not. */
    public static Configuration carriedOver(Configuration before, Configuration edited) {
        return edited.withFoundDetection(
                edited.property(PROPERTY).isPresent() ? Optional.empty() : before.foundDetection());
    }

    /** The value after this node has said that it needs that one; empty if nothing would change. */
    public static Optional<Duration> raisedFor(ClusterState state, NodeName node, Duration needs) {
        return Optional.of(needs.compareTo(LONGEST) < 0 ? needs : LONGEST)
                .filter(value -> hasASay(state, node) && value.compareTo(present(state)) > 0);
    }

    /** The next lower value; empty if none was found. It is at least half, so a running lease outlasts it. */
    public static Optional<Duration> lower(ClusterState state) {
        return state.configuration().foundDetection().map(found -> Timings.roundedUp(found.dividedBy(2)));
    }

    /**
     * Whether the log lacks this member's word on the lower value.
     *
     * @param fits the lower value if the member's week fits it, otherwise zero
     */
    public static boolean needsReport(ClusterState state, NodeName node, Duration fits) {
        var status = state.nodes().get(node);
        // The others' reports become enough when the only restless member leaves.
        return hasASay(state, node) && status != null && status.isMember()
                && (!CALM.of(state, node).equals(fits) || halved(state).isPresent());
    }

    /** The configuration after that report; empty if it changes nothing. */
    public static Optional<Configuration> raised(ClusterState state, Command.StallsReported report) {
        return raisedFor(state, report.node(), report.needs()).map(value -> with(state, value));
    }

    public static Applied noted(ClusterState state, Command.CalmReported report) {
        return CALM.set(state, report.node(), report.incarnation(), report.fits());
    }

    /**
     * Empty until every member has named the lower value. A member names it only under the present one, so no
     * node is ever two steps behind.
     */
    public static Optional<Configuration> halved(ClusterState state) {
        return lower(state).filter(lower -> state.nodes().entrySet().stream()
                .filter(node -> node.getValue().isMember() && hasASay(state, node.getKey()))
                .allMatch(node -> CALM.of(state, node.getKey()).equals(lower)))
                .map(lower -> with(state, lower));
    }

    /** An arbiter's lease covers no resource, so its delays are no reason for slower takeovers. */
    private static boolean hasASay(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return state.configuration().property(PROPERTY).isEmpty() && CALM.isPossible(state) && status != null
                && status.traits().kind() == NodeStatus.Kind.NODE;
    }

    private static Duration present(ClusterState state) {
        return Owners.timings(state.configuration()).failureDetection();
    }

    private static Configuration with(ClusterState state, Duration value) {
        return state.configuration().withFoundDetection(
                Optional.of(value).filter(_ -> value.compareTo(Timings.DEFAULT.failureDetection()) > 0));
    }
}
