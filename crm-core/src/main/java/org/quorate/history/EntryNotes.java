package org.quorate.history;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.state.work.ActionId;

/**
 * Data that a log entry carries only for the history. Notes never change the state, and older versions ignore
 * them.
 *
 * @param dc the DC, if it proposed the entry; else empty
 * @param outputs the last lines of the agents that failed, by {@link #key}
 * @param author who has asked for the entry, as in {@code ann on n1}; empty if no caller of the API has
 * @param alone comes with the join of a node that has served without a majority
 */
public record EntryNotes(String dc, Map<String, String> outputs, String author, Optional<TimeAlone> alone) {

    public static final EntryNotes NONE = new EntryNotes("", Map.of());

    public EntryNotes {
        outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    }

    public EntryNotes(String dc, Map<String, String> outputs) {
        this(dc, outputs, "", Optional.empty());
    }

    public EntryNotes by(String caller) {
        return new EntryNotes(dc, outputs, caller, alone);
    }

    public EntryNotes after(Optional<TimeAlone> time) {
        return new EntryNotes(dc, outputs, author, time);
    }

    public static String key(ActionId action) {
        return action.toString();
    }

    /** The key for a recurring monitor of this resource. */
    public static String key(String resource) {
        return "monitor " + resource;
    }

    String output(String key) {
        return outputs.getOrDefault(key, "");
    }
}
