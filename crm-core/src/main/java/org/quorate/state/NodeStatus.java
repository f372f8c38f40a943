package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import org.quorate.membership.Incarnation;

/**
 * The status of a node in the cluster state.
 *
 * <p>The legal changes of presence are:
 * <ul>
 * <li>any to MEMBER: a new incarnation joined;
 * <li>MEMBER to LEAVING: it asked to leave;
 * <li>LEAVING to LEFT: all its resources have stopped;
 * <li>MEMBER to RESTARTING: its daemon restarts while its resources keep running;
 * <li>MEMBER, LEAVING or RESTARTING to LOST;
 * <li>LOST to FENCED: it was fenced, or an operator confirmed it dead;
 * <li>LEFT to FENCED: the same, if an earlier incarnation may have left a resource running.
 * </ul>
 *
 * @param life identifies the daemon process; two at once under one node name mean two machines
 * @param traits what the node reported when it joined
 * @param attributes transient attributes, which end with the incarnation
 * @param changedAt the log index of the last change of presence
 * @param longestHold the longest takeover wait in force since this incarnation joined, because it may not
 *     know yet of a shorter one; endless if it may not know that it must release a resource at all
 */
public record NodeStatus(Incarnation incarnation, String life, Presence presence, Traits traits,
        SortedMap<String, String> attributes, Instant since, long changedAt, Wait longestHold) {

    /** How many transient attributes a node may have. */
    public static final int MOST_ATTRIBUTES = 1000;

    public NodeStatus {
        attributes = Frozen.of(attributes);
    }

    public boolean isMember() {
        return switch (presence) {
            case MEMBER, LEAVING, RESTARTING -> true;
            case LEFT, LOST, FENCED -> false;
        };
    }

    public NodeStatus withPresence(Presence changed, Instant at, long index) {
        return new NodeStatus(incarnation, life, changed, traits, attributes, at, index, longestHold);
    }

    public NodeStatus withAttributes(SortedMap<String, String> changed) {
        return new NodeStatus(incarnation, life, presence, traits, changed, since, changedAt, longestHold);
    }

    public NodeStatus with(WitnessStanding changed) {
        return new NodeStatus(incarnation, life, presence, traits.with(changed), attributes, since, changedAt,
                longestHold);
    }

    public NodeStatus holdingUpTo(Wait hold) {
        return new NodeStatus(incarnation, life, presence, traits, attributes, since, changedAt,
                longestHold.orLonger(hold));
    }

    /** The membership state of a node. */
    public enum Presence {
        MEMBER, LEAVING, RESTARTING, LEFT, LOST, FENCED
    }

    /**
     * The properties that a node reports when it joins.
     *
     * @param isolation the mechanism that ends its resources when the daemon cannot act
     * @param featureLevel the highest feature level that its version knows
     * @param boot the boot of its machine in which this daemon runs
     * @param resetTakes the longest time from the last feeding of its watchdog to the reset; zero without a
     *     watchdog
     * @param version of its daemon, for display; empty for 0.1.0, which reported none
     * @param witness unlike the rest it is reported after the join, and lasts as long as the boot
     * @param watchdog how far its watchdog is relied on
     */
    public record Traits(Kind kind, Isolation isolation, int featureLevel, Boot boot, Duration resetTakes,
            String version, WitnessStanding witness, WatchdogKind watchdog) {

        public Traits(Kind kind, Isolation isolation, int featureLevel, Boot boot, Duration resetTakes,
                String version) {
            this(kind, isolation, featureLevel, boot, resetTakes, version, WitnessStanding.NONE,
                    WatchdogKind.PLAIN);
        }

        public Traits(Kind kind, Isolation isolation, int featureLevel, Boot boot, Duration resetTakes) {
            this(kind, isolation, featureLevel, boot, resetTakes, "");
        }

        /** For a machine without a watchdog and with an unknown boot. */
        public Traits(Kind kind, Isolation isolation, int featureLevel) {
            this(kind, isolation, featureLevel, Boot.UNKNOWN);
        }

        public Traits(Kind kind, Isolation isolation, int featureLevel, Boot boot) {
            this(kind, isolation, featureLevel, boot, Duration.ZERO);
        }

        public Traits with(WitnessStanding changed) {
            return new Traits(kind, isolation, featureLevel, boot, resetTakes, version, changed, watchdog);
        }

        public Traits with(WatchdogKind changed) {
            return new Traits(kind, isolation, featureLevel, boot, resetTakes, version, witness, changed);
        }
    }

    /** The kind of node. */
    public enum Kind {
        /** Runs resources and votes. */
        NODE,
        /** Votes and stores the log, and runs nothing. */
        ARBITER
    }

    /** The mechanism that ends a node's resources when its daemon cannot act. */
    public enum Isolation {

        NONE, GUARDIAN, WATCHDOG
    }
}
