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
import org.quorate.model.ConfigurationEdit;
import org.quorate.model.ResourceId;
import org.quorate.state.ConfigurationChange.Origin;

/** An entry of the log. Time in it is the proposer's; {@link Apply} never looks at a clock. */
public sealed interface Command {

    /** What a command of a version that named no incarnation was agreed to mean: whatever life is there. */
    Incarnation WHATEVER = new Incarnation(Long.MAX_VALUE);

    Instant at();

    /** Whether it is true for a moment only, so that it is not to be offered for long. */
    default boolean isOfTheMoment() {
        return this instanceof NodeLost || this instanceof NodeJoined;
    }

    /** A command that a person or a program asked for, once per key. */
    sealed interface Asked extends Command {

        String key();
    }

    /**
     * Changes the configuration; all edits or none.
     *
     * @param baseVersion the version the edits were made against, or -1 where any will do
     * @param same what of it is only written another way; nodes below {@link FeatureLevel#SEALED} do not read
     *        it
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

    /** A new incarnation of a node is there: one more than the last known one. */
    record NodeJoined(NodeName node, Incarnation incarnation, String life, NodeStatus.Traits traits,
            Instant at)
            implements
                Command {}

    /** A majority has heard nothing of this incarnation for dead-after. */
    record NodeLost(NodeName node, Incarnation incarnation, String why, Instant at) implements Command {}

    /** The node wants to stop: its resources are to be moved away. */
    record NodeLeaving(NodeName node, Incarnation incarnation, Instant at) implements Command {}

    /**
     * The node's daemon is about to be restarted while everything runs on: nothing of it is to be taken over
     * within the window.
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

    /** The DC's decision. Refused when anything relevant was committed since {@code basedOn}. */
    record AdoptTransition(Transition transition, Instant at) implements Command {}

    /** The result of an action, by the incarnation that ran it. Counts once. */
    record ActionResult(ActionId action, NodeName node, Incarnation incarnation, OpRecord result, Instant at)
            implements
                Command {}

    /**
     * Results that a node tells together, in the order in which it had them: as one after the other. Nodes
     * below {@link FeatureLevel#RESULTS_TOGETHER} do not read it.
     */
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
     * Sets (empty value: removes) transient attributes of a node.
     *
     * @param incarnation whose attributes they are: of an earlier life they change nothing, and no transition
     *        computed before them becomes void; {@link #WHATEVER} for whatever life is there, and then both
     *        is as feature level 1 has it
     * @param delay how long they must have changed on no node before they come into force; in [0 s, 1 h]
     */
    record SetAttributes(String key, NodeName node, Incarnation incarnation, SortedMap<String, String> values,
            Duration delay, Instant at) implements Asked {

        public static final Duration LONGEST_DELAY = Duration.ofHours(1);

        public SetAttributes {
            values = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        /** Of whatever life is there, and at once. */
        public SetAttributes(String key, NodeName node, SortedMap<String, String> values, Instant at) {
            this(key, node, WHATEVER, values, Duration.ZERO, at);
        }
    }

    /**
     * Forgets failures (CLEANUP), or all that is known so that it is probed again (REFRESH). No nodes: on
     * all.
     */
    record Forget(String key, What what, List<ResourceId> resources, List<NodeName> nodes, Instant at)
            implements
                Asked {

        public Forget {
            resources = List.copyOf(resources);
            nodes = List.copyOf(nodes);
        }
    }

    /** Moves a resource, once; ends by itself at {@code until} at the latest. */
    record MoveResource(String key, ResourceId resource, NodeName to, Instant until,
            Instant at) implements Asked {}

    /** Restarts a resource where it is, once. */
    record RestartResource(String key, ResourceId resource, Instant at) implements Asked {}

    /** Ends the requests on a resource (a move under way, a restart). */
    record ClearRequests(String key, ResourceId resource, Instant at) implements Asked {}

    /**
     * An operator vouches that a lost node is off.
     *
     * @param incarnation the last that was known when it was said: of a later life nothing was said
     */
    record ConfirmDead(String key, NodeName node, Incarnation incarnation, Origin origin, Instant at)
            implements
                Asked {}

    /**
     * Changes who votes, by one voter.
     *
     * @param baseVersion the version of the list that it was asked of, or -1 where any will do
     * @param atSetUp the voters of the settings; what counts while the log says nothing of voters
     */
    record ChangeVoters(String key, Instant at, Origin origin, long baseVersion, List<Voter> atSetUp,
            VoterChange change) implements Asked {

        public ChangeVoters {
            atSetUp = List.copyOf(atSetUp);
        }
    }

    /** The replica of the awaited voter is complete: it votes from now on. */
    record VoterAdmitted(long baseVersion, NodeName voter, int number, Instant at) implements Command {}

    /**
     * Majorities of the former and of the present list have applied this version of it, and since then the DC
     * has waited, on its own clock, until nobody can hold anything by an earlier list than the former one. No
     * two clocks are compared for it.
     */
    record VotersSettled(long version, Instant at) implements Command {}

    /**
    * Asks one run of a daemon whether its node could make these calls. The log only carries it there: it
    * changes no state. Nodes below {@link FeatureLevel#LOCKS_AND_INQUIRIES} do not read it.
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

    /** What is forgotten. */
    enum What {
        CLEANUP, REFRESH
    }
}
