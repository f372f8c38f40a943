package org.quorate.pacemaker;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;

/** The result of a command, or what it needs next. */
public sealed interface ToolStep {

    /** The command exits. Both texts consist of whole lines. */
    record Says(CrmExit exit, String out, String error) implements ToolStep {

        /** Success without output. */
        public static final Says NOTHING = new Says(CrmExit.OK, "", "");

        static Says lines(List<String> lines) {
            return new Says(CrmExit.OK, MonitorText.text(lines), "");
        }

        static Says out(String line) {
            return new Says(CrmExit.OK, line + "\n", "");
        }
    }

    /** The command needs a file of the caller. Run it again with the content. */
    record Reads(String path) implements ToolStep {}

    /** Write this file of the caller, then exit. */
    record Writes(String path, String content, Says then) implements ToolStep {}

    /** Write this file of the caller, and run the command again with it among the files. */
    record WritesFirst(String path, String content) implements ToolStep {}

    /** Commit the change, if there is one, and exit when the cluster has settled. It fails at the limit. */
    record Settles(Optional<Change> change, Duration limit, Says then) implements ToolStep {}

    /** Apply these edits to the configuration that the command saw, then exit. */
    record Edits(List<ConfigurationEdit> edits, Says then) implements ToolStep {

        public Edits {
            edits = List.copyOf(edits);
        }
    }

    /** Commit this change to the log, then exit. */
    record Submits(Change change, Says then) implements ToolStep {}

    /**
     * Commit these transient attributes, then exit.
     *
     * @param values an empty value removes the attribute
     * @param delay the dampening: how long the values must stay unchanged on all nodes before they take
     *     effect
     */
    record Attributes(NodeName node, SortedMap<String, String> values, Duration delay, Says then)
            implements
                ToolStep {

        public Attributes {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }
    }

    /** Fence the node, then exit. The command fails if the limit passes first. */
    record Fences(NodeName target, Duration limit, Says then) implements ToolStep {}

    /** A command for the log that needs a key. */
    @FunctionalInterface
    interface Change {

        Command command(String key);
    }
}
