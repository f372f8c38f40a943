package org.quorate.crmsh.commands.session;

import java.util.List;

/** A level of the shell, such as {@code resource}: a group of commands. */
public interface Level {

    /** The name that enters this level; empty for the root. */
    String name();

    List<ShellCommand> commands();

    /** Called when the shell leaves this level or exits. Returns false if the user wants to stay. */
    default boolean leave() {
        return true;
    }

    /** Applies pending changes after a single command that was run from outside this level. */
    default void finish() {
        // Most levels have no pending changes.
    }
}
