package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Objection;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;

/** An entry of the log. It carries the proposer's time, because {@code Apply} never reads a clock. */
public sealed interface Command {

    /** Matches any incarnation. It stands in for commands from versions that named none. */
    Incarnation WHATEVER = new Incarnation(Long.MAX_VALUE);

    Instant at();

    /** Whether the command soon becomes outdated, so that it must not be retried for long. */
    default boolean isShortLived() {
        return this instanceof NodeLost || this instanceof NodeJoined;
    }

    /** A request of a user or a program. It takes effect once per key. */
    sealed interface Asked extends Command {

        String key();
    }

    /** Gives each voter other heartbeat addresses on the links after the first. */
    record SetLinks(String key, List<Voter> atSetUp, List<Voter> changed, Instant at) implements Asked {}

    /** Changes who may call the API. */
    record ChangeAccess(String key, Access.Change change, Instant at) implements Asked {}

    /**
     * Has one run of a daemon harm its node for a drill. It changes no state.
     *
     * @param resource empty unless a service is killed
     * @param length of a silence
     */
    record Drill(String key, DrillFault fault, NodeName node, String life, String resource, Duration length,
            Instant at) implements Asked {}

    /**
     * Changes the configuration. All edits are applied, or none.
     *
     * @param baseVersion the version that the edits are based on, or -1 for any
     * @param same parameters whose spelling changes but not their meaning
     */
    record EditConfiguration(String key, Instant at, Origin origin, String message, long baseVersion,
            List<ConfigurationEdit> edits, List<SameParameters> same) implements Asked {

        public EditConfiguration {
            edits = List.copyOf(edits);
            same = List.copyOf(same);
        }

        public EditConfiguration(String key, Instant at, Origin origin, String message, long baseVersion,
                List<ConfigurationEdit> edits) {
            this(key, at, origin, message, baseVersion, edits, List.of());
        }
    }

    /** A node joins with a new incarnation, which is one more than its last. */
    record NodeJoined(NodeName node, Incarnation incarnation, String life, NodeStatus.Traits traits,
            Instant at)
            implements
                Command {}

    /** A majority has not heard from this incarnation for failure-detection. */
    record NodeLost(NodeName node, Incarnation incarnation, String why, Instant at) implements Command {}

    /** The node is shutting down. Its resources must move away. */
    record NodeLeaving(NodeName node, Incarnation incarnation, Instant at) implements Command {}

    /**
     * The node's daemon will restart while its resources keep running. No node takes them over within the
     * window.
     *
     * @param window in (0 s, 10 min]; how much longer than its lease the node's guardian waits
     */
    record NodeRestarting(NodeName node, Incarnation incarnation, Duration window, Instant at)
            implements
                Command {

        /** How long a daemon may take to come back. */
        public static final Duration WINDOW = Duration.ofSeconds(60);
    }

    /** Nothing runs on the node any more, and its daemon is about to end. */
    record NodeLeft(NodeName node, Incarnation incarnation, Instant at) implements Command {}

    /** Stores the feature level, which turns graces on too. No daemon below that level can read it. */
    record RaiseLevel(int level, Instant at) implements Command {}

    /** Gives owners terms. Only the logs of 0.2.0 and 0.3.0 have it. */
    record TurnOnGraces(Instant at) implements Command {}

    /**
     * An owner confirms its terms, after its guardian has them. Only this makes terms shorter for the others.
     *
     * @param basedOn the log index of the state whose terms it obeys; 0 to confirm none
     * @param unguarded the resources that neither killing nor the watchdog would end
     */
    record TermsTaken(NodeName node, Incarnation incarnation, long basedOn, List<ResourceId> unguarded,
            Instant at) implements Command {

        public TermsTaken {
            unguarded = List.copyOf(unguarded);
        }
    }

    /**
     * A node has been away for long enough, or is off. The graces that this silence covers end.
     *
     * @param since the log index at which the node was lost, or left
     */
    record SilenceNoted(NodeName node, long since, Silence silence, Instant at) implements Command {

        public SilenceNoted(NodeName node, long since, Duration length, Instant at) {
            this(node, since, new Silence.Lasted(length), at);
        }
    }

    /** A member's guardian needs that long beyond the isolation budget. Zero gives an allowance back. */
    record AllowanceAsked(NodeName node, Incarnation incarnation, Duration length,
            Instant at) implements Command {}

    /**
     * Stalls of a node's daemon have ended its lease twice.
     *
     * @param needs the failure detection that would outlast the longer stall
     */
    record StallsReported(NodeName node, Duration stall, Duration needs, Instant at) implements Command {}

    /** A member's delays of a week would have fitted that failure detection; zero takes that back. */
    record CalmReported(NodeName node, Incarnation incarnation, Duration fits,
            Instant at) implements Command {}

    /** A member's machine is about to be frozen, so it needs that grace. Zero ends it. */
    record FreezeAnnounced(NodeName node, Incarnation incarnation, Duration grace,
            Instant at) implements Command {}

    /** A member submits to the witness, withdraws, or tells of a fault. */
    record WitnessReported(NodeName node, Incarnation incarnation, WitnessStanding standing,
            Instant at) implements Command {}

    /** What a fence device has said of a member's power. */
    record PlugSeen(Evidence.Plug plug, Instant at) implements Command {}

    /** The DC's decision. Refused when anything relevant was committed since {@code basedOn}. */
    record AdoptTransition(Transition transition, Instant at) implements Command {}

    /** The result of an action, by the incarnation that ran it. Counts once. */
    record ActionResult(ActionId action, NodeName node, Incarnation incarnation, OpRecord result, Instant at)
            implements
                Command {}

    /** A batch of results from one node, applied in the order in which they occurred. */
    record ActionResults(List<ActionResult> results, Instant at) implements Command {

        public ActionResults {
            results = List.copyOf(results);
        }
    }

    /**
     * A recurring monitor changed its outcome.
     *
     * @param sequence grows with each change that this incarnation reports for this operation
     */
    record MonitorChanged(NodeName node, Incarnation incarnation, ResourceId resource, String operation,
            long sequence, OpRecord result, Instant at) implements Command {}

    /**
     * Sets transient attributes of a node. An empty value removes the attribute.
     *
     * @param incarnation the incarnation that they belong to. The command has no effect for an earlier one,
     *     and never invalidates a transition. {@link #WHATEVER} gives the behaviour of feature level 1: it
     *     applies to any incarnation, and invalidates transitions computed before it
     * @param delay how long the values must be stable on all nodes before they take effect; in [0 s, 1 h]
     */
    record SetAttributes(String key, NodeName node, Incarnation incarnation, SortedMap<String, String> values,
            Duration delay, Instant at) implements Asked {

        public static final Duration LONGEST_DELAY = Duration.ofHours(1);

        public SetAttributes {
            values = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        /** For any incarnation, without dampening. */
        public SetAttributes(String key, NodeName node, SortedMap<String, String> values, Instant at) {
            this(key, node, WHATEVER, values, Duration.ZERO, at);
        }
    }

    /**
     * CLEANUP clears failures. REFRESH clears the whole history, which causes a probe. An empty node list
     * means all nodes.
     */
    record Forget(String key, What what, List<ResourceId> resources, List<NodeName> nodes, Instant at)
            implements
                Asked {

        public Forget {
            resources = List.copyOf(resources);
            nodes = List.copyOf(nodes);
        }
    }

    /** Moves a resource once. The request expires at {@code until} at the latest. */
    record MoveResource(String key, ResourceId resource, NodeName to, Instant until,
            Instant at) implements Asked {}

    /** Restarts a resource once, on its current node. */
    record RestartResource(String key, ResourceId resource, Instant at) implements Asked {}

    /** Ends the requests on a resource (a move under way, a restart). */
    record ClearRequests(String key, ResourceId resource, Instant at) implements Asked {}

    /**
     * Sets a fail count.
     *
     * @param operation a name such as {@code monitor}, a key such as {@code monitor_1000}, or empty for all
     */
    record SetFailcount(String key, ResourceId resource, NodeName node, String operation, int count,
            Instant at) implements Asked {}

    /**
     * An operator confirms that a lost node is off.
     *
     * @param incarnation the last one known at that time; the confirmation does not cover a later one
     */
    record ConfirmDead(String key, NodeName node, Incarnation incarnation, Origin origin, Instant at)
            implements
                Asked {}

    /**
     * Changes the voter list by one voter.
     *
     * @param baseVersion the version of the list that the request is based on, or -1 for any
     * @param atSetUp the voters from the settings, used while the log has no voter list
     */
    record ChangeVoters(String key, Instant at, Origin origin, long baseVersion, List<Voter> atSetUp,
            VoterChange change) implements Asked {

        public ChangeVoters {
            atSetUp = List.copyOf(atSetUp);
        }
    }

    /**
     * Turns the rules of a pair on.
     *
     * @param atSetUp the voters from the settings, used while the log has no voter list
     */
    record FormPair(List<Voter> atSetUp, Instant at) implements Command {

        public FormPair {
            atSetUp = List.copyOf(atSetUp);
        }
    }

    /**
     * A voter has made itself the only one. This is the first command of a new epoch.
     *
     * @param how the device that has fenced the peer, or the operator who has confirmed that it is off
     * @param baseVersion the version of the voter list before it, so that it counts once
     * @param atSetUp the voters from the settings, used while the log has no voter list
     */
    record WentAlone(NodeName node, Warrant warrant, String how, long epoch, long baseVersion,
            List<Voter> atSetUp, Instant at) implements Command {

        public WentAlone {
            atSetUp = List.copyOf(atSetUp);
        }
    }

    /** The replica of the awaited voter is complete: it votes from now on. */
    record VoterAdmitted(long baseVersion, NodeName voter, int number, Instant at) implements Command {}

    /**
     * A change of voters has settled. Majorities of the former and the present list have applied this
     * version. The DC has then waited until no node can hold a resource under a list older than the former
     * one. It waits on its own clock, so no clocks are compared.
     */
    record VotersSettled(long version, Instant at) implements Command {}

    /**
     * Asks one daemon process whether its node can make these agent calls. The log only delivers it, and the
     * state does not change.
     */
    record Inquiry(String id, String life, List<AgentCall> calls, Instant at) implements Command {

        public Inquiry {
            calls = List.copyOf(calls);
        }
    }

    /** The answer to the {@link Inquiry} of that id; it changes no state either. */
    record InquiryAnswered(String id, List<Objection> objections, Instant at) implements Command {

        public InquiryAnswered {
            objections = List.copyOf(objections);
        }
    }

    /** The scope of a {@link Forget} command. */
    enum What {
        CLEANUP, REFRESH
    }
}
