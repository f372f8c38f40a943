package org.quorate.history;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Printable;
import org.quorate.state.Frozen;

/**
 * An event in the cluster's history.
 *
 * @param index the log entry that it comes from
 * @param at by the clock of the node that reported it
 * @param node the node that it is about; empty for none
 * @param resources the affected resources. For an operation: the primitive, then its group and clone
 * @param transition the transition that it belongs to; 0 for none
 * @param text one line without control characters
 */
public record HistoryEvent(long index, Instant at, Kind kind, String node, List<String> resources,
        long transition, String text, Map<Fact, String> facts) {

    public HistoryEvent {
        resources = List.copyOf(resources);
        facts = Frozen.of(facts instanceof SortedMap<Fact, String> sorted ? sorted : new TreeMap<>(facts));
    }

    /** The kind of event. */
    public enum Kind {

        /** A commit, or a request such as a move or a cleanup. */
        CONFIGURATION, REQUEST,
        /** A node joined or left, or the voters changed. */
        NODE,
        /** A node was lost without a clean shutdown. */
        NODE_LOST,
        /** The DC adopted a transition. A PLANNED event follows for each notable action. */
        TRANSITION, PLANNED,
        /** An operation succeeded, reported degraded, or failed. */
        RESULT, DEGRADED, FAILURE,
        /** An expected result of a probe or monitor, or a change of transient attributes. */
        ROUTINE,
        /** A resource stopped serving, began to serve, or left the configuration. */
        DOWN, UP, DELETED,
        /** The node that keeps this history lost or gained quorum. */
        QUORUM_LOST, QUORUM_HELD,
        /** Events are missing before this one. */
        GAP;

        /** Whether it is listed only on request. */
        public boolean isDetail() {
            return this == ROUTINE || this == DOWN || this == UP || this == DELETED || this == QUORUM_HELD;
        }
    }

    /** The details that an event may have. */
    public enum Fact {
        /** An operation's name, exit code, status and duration, and the agent's last output lines. */
        OPERATION, EXIT, STATUS, TOOK, OUTPUT,
        /**
         * The version of a commit. On an incident's cause, the commit that changed the resource just before.
         */
        VERSION,
        /** The fence device. */
        DEVICE,
        /** How long a failure may have gone unnoticed: the monitor interval, or failure-detection. */
        UNNOTICED,
        /** The start time of a gap, or of a silence that the other node of a pair has reported. */
        SINCE,
        /** The kind of drill: on its request, and on the cause of its incident. */
        DRILL
    }

    /** Creates an event without node, resource or transition. */
    public static HistoryEvent of(long index, Instant at, Kind kind, String text) {
        return new HistoryEvent(index, at, kind, "", List.of(), 0, Printable.line(text), Map.of());
    }

    public HistoryEvent on(NodeName name) {
        return new HistoryEvent(index, at, kind, name.value(), resources, transition, text, facts);
    }

    public HistoryEvent about(List<String> ids) {
        return new HistoryEvent(index, at, kind, node, ids, transition, text, facts);
    }

    HistoryEvent dated(Instant time) {
        return new HistoryEvent(index, time, kind, node, resources, transition, text, facts);
    }

    HistoryEvent saying(String words) {
        return new HistoryEvent(index, at, kind, node, resources, transition, words, facts);
    }

    public HistoryEvent in(long number) {
        return new HistoryEvent(index, at, kind, node, resources, number, text, facts);
    }

    /** A copy with the fact added, unless its value is empty. */
    public HistoryEvent with(Fact fact, String value) {
        if (value.isEmpty()) {
            return this;
        }
        var more = new TreeMap<>(facts);
        more.put(fact, value);
        return new HistoryEvent(index, at, kind, node, resources, transition, text,
                Collections.unmodifiableSortedMap(more));
    }

    /** The value of a fact; empty if the event lacks it. */
    public String fact(Fact fact) {
        return facts.getOrDefault(fact, "");
    }

    /** The first of its resources; empty for none. */
    public String resource() {
        return resources.isEmpty() ? "" : resources.getFirst();
    }
}
