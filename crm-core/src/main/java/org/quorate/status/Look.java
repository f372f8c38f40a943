package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.HostPort;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Link;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Reach;
import org.quorate.membership.Timings;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Owners;
import org.quorate.status.Lapse.Kind;

/** What one node knows at one moment, and the signs of lapses in it. It asks no peer. */
public record Look(NodeName self, ClusterState state, boolean isQuorate, boolean hasDc, MembershipView heard,
        Reach reach, Instant at) {

    /** The time between two looks. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);
    /** A longer wait for the log is unusual. */
    public static final Duration LOG_WAIT = Duration.ofSeconds(2);

    /** An election, or the log's record of a lost node, takes fewer looks. */
    static final int PASSING_LOOKS = 4;
    /** A starting daemon answers heartbeats before it opens its log. */
    private static final int STARTING_LOOKS = 10;

    /**
     * What becomes a lapse if it stays.
     *
     * @param key is the same for as long as the trouble is
     * @param looks how many in a row must show it
     */
    record Sign(String key, int looks, Kind kind, NodeName node, String text) {

        /** The nodes can be in touch over other links. */
        boolean isOfALink() {
            return switch (kind) {
                case LOOPBACK, HEARTBEATS_FAIL, LOG_FAILS -> true;
                case UNHEARD_OWNER, NO_DC, LOG_STANDS, UNHEARD, LAGS, CATCHES_UP -> false;
            };
        }
    }

    /** @param due the index that every member should have applied by now */
    List<Sign> signs(long due) {
        var signs = new ArrayList<Sign>();
        var timings = Owners.timings(state.configuration());
        var detection = timings.failureDetection();
        if (isQuorate) {
            ofLog().ifPresent(signs::add);
            for (var node : state.nodes().keySet()) {
                if (isMember(node) && isSilent(node, detection)) {
                    signs.add(unheard(node));
                } else if (isMember(node) && hears(node, detection)
                        && reach.applied().getOrDefault(node, due) < due) {
                    // A node reports its index once in a period.
                    signs.add(new Sign("lag " + node,
                            PASSING_LOOKS + 1 + (int) timings.heartbeatPeriod().dividedBy(INTERVAL),
                            Kind.LAGS, node, "node " + node + " lags behind the log"));
                }
            }
        }
        reach.links().forEach(link -> ofLink(link, timings).ifPresent(signs::add));
        return signs;
    }

    /**
     * Whether a failure anywhere would now get into this node's state. A report from before the last look
     * proves no lag. A new daemon has no earlier look, so its own join is due too.
     *
     * @param due as for {@link #signs}
     */
    boolean isInTouch(long due) {
        var own = state.nodes().get(self);
        var signs = signs(own == null ? due : Math.max(due, own.changedAt()));
        return isQuorate && rejoining().isEmpty() && signs.stream().allMatch(
                sign -> sign.isOfALink() || (sign.kind() == Kind.LAGS && !hears(sign.node(), INTERVAL)));
    }

    /**
     * A member that has given up the incarnation which the state still describes. It has stopped or started
     * something that the log does not know of.
     */
    Optional<NodeName> rejoining() {
        return state.nodes().keySet().stream().filter(node -> isMember(node) && hasGivenUp(node)).findFirst();
    }

    /** A daemon that follows a crash asks under no incarnation until it has joined. */
    private boolean hasGivenUp(NodeName node) {
        var asked = reach.incarnations().get(node);
        return asked != null
                && (asked.equals(Incarnation.NONE) || state.incarnation(node).compareTo(asked) < 0);
    }

    /** The highest index that a member has applied. */
    long newest() {
        long newest = -1;
        for (var node : reach.applied().entrySet()) {
            newest = isMember(node.getKey()) ? Math.max(newest, node.getValue()) : newest;
        }
        return newest;
    }

    /**
     * Both have one key, because leaders that commit nothing come and go. A node that cannot write its log
     * says that instead: it does not know whether the others have a DC.
     */
    private Optional<Sign> ofLog() {
        if (heard.logFault().isPresent() || (hasDc && heard.logWaited().compareTo(LOG_WAIT) < 0)) {
            return Optional.empty();
        }
        return Optional.of(new Sign("log", PASSING_LOOKS, hasDc ? Kind.LOG_STANDS : Kind.NO_DC, self,
                hasDc ? "the log stands still on " + self : "node " + self + " knows no DC"));
    }

    private Sign unheard(NodeName node) {
        boolean isOwner = state.resources().values().stream()
                .anyMatch(resource -> resource.on(node).activity() instanceof Activity.Active);
        return new Sign("unheard " + node, PASSING_LOOKS, isOwner ? Kind.UNHEARD_OWNER : Kind.UNHEARD, node,
                "node " + node + " is not heard" + (isOwner ? ", and its resources may be down" : ""));
    }

    private Optional<Sign> ofLink(Link link, Timings timings) {
        if (!link.hasFailed()) {
            return Optional.empty();
        }
        if (isLoopback(link.from()) && !isLoopback(link.to())) {
            return Optional.of(new Sign("loopback", 1, Kind.LOOPBACK, self, "node " + self
                    + " listens on the loopback address " + link.from().host() + ", which no peer reaches"));
        }
        var peer = link.peer();
        var name = "link " + link.number() + " from " + self + " to " + peer;
        var failed = name + " (" + link.to() + ") has failed";
        if (link.isHeard()) {
            // With a long failure-detection, a dead peer still counts as heard when the log's test fails.
            int looks = isMember(peer) ? 1 : STARTING_LOOKS;
            return Optional.of(hears(peer, timings.heartbeatPeriod().multipliedBy(2))
                    ? new Sign(name, looks, Kind.LOG_FAILS, peer,
                            name + " (" + link.to().host() + ") carries heartbeats but not the log")
                    : new Sign(name, looks, Kind.HEARTBEATS_FAIL, peer, failed));
        }
        // The links of a node that is away are not at fault.
        return Optional.of(new Sign(name, PASSING_LOOKS, Kind.HEARTBEATS_FAIL, peer, failed))
                .filter(_ -> isMember(peer) && !isSilent(peer, timings.failureDetection()));
    }

    private static boolean isLoopback(HostPort address) {
        return address.host().startsWith("127.") || address.host().equals("0:0:0:0:0:0:0:1");
    }

    /** A node in a planned restart is none. */
    private boolean isMember(NodeName node) {
        var status = state.nodes().get(node);
        return status != null && (status.presence() == NodeStatus.Presence.MEMBER
                || status.presence() == NodeStatus.Presence.LEAVING);
    }

    private boolean hears(NodeName node, Duration detection) {
        var ago = heard.heard().get(node);
        return node.equals(self) || (ago != null && ago.compareTo(detection) <= 0);
    }

    /** Whether neither this node hears it, nor any voter that this node hears. */
    private boolean isSilent(NodeName node, Duration detection) {
        return !hears(node, detection) && heard.hears().entrySet().stream()
                .noneMatch(voter -> hears(voter.getKey(), detection) && voter.getValue().contains(node));
    }
}
