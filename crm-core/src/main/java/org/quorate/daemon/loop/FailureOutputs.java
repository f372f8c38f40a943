package org.quorate.daemon.loop;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.quorate.history.EntryNotes;
import org.quorate.model.Secrets;
import org.quorate.state.Command;

/**
 * Holds the last lines of agents that failed on this node until their results go to the log. They travel with
 * the results, so every node can show them in an incident. Thread-safe.
 */
final class FailureOutputs {

    private static final int MOST_OUTPUTS = 32;
    private static final int MOST_CHARACTERS = 2000;

    private final SequencedMap<String, String> outputs = new LinkedHashMap<>();

    /** Stores the output for a key. An empty list removes the earlier output. */
    synchronized void put(String key, List<String> lines) {
        outputs.remove(key);
        if (!lines.isEmpty()) {
            var text = Secrets.inText(String.join("\n", lines));
            int cut = text.length() - MOST_CHARACTERS;
            outputs.put(key, cut > 0 ? text.substring(text.indexOf('\n', cut) + 1) : text);
        }
        if (outputs.size() > MOST_OUTPUTS) {
            outputs.pollFirstEntry();
        }
    }

    synchronized EntryNotes notes(Command command) {
        if (outputs.isEmpty()) {
            return EntryNotes.NONE;
        }
        var own = new TreeMap<>(outputs);
        own.keySet().retainAll(keys(command));
        return new EntryNotes("", own);
    }

    private static List<String> keys(Command command) {
        if (command instanceof Command.ActionResults(var results, _)) {
            return results.stream().map(result -> EntryNotes.key(result.action())).toList();
        }
        if (command instanceof Command.MonitorChanged changed) {
            return List.of(EntryNotes.key(changed.resource().value()));
        }
        return command instanceof Command.ActionResult one
                ? List.of(EntryNotes.key(one.action()))
                : List.of();
    }
}
