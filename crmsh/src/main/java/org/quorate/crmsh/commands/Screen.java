package org.quorate.crmsh.commands;

import java.util.Optional;

/** A command's output, and its way to ask the user. */
public interface Screen {

    /** One line of the answer (standard output); may hold newlines. */
    void line(String text);

    /** One line of what went wrong (standard error); may hold newlines. */
    void errorLine(String text);

    /**
     * Runs a command that asks nothing. Its output goes to a pager if it is taller than the terminal.
     * A screen without a keyboard or without colours uses no pager.
     *
     * @param pager a shell command; empty for $PAGER, else less, else more
     */
    default void paged(String pager, Runnable command) {
        command.run();
    }

    /** Empties the screen; where it is no terminal, an empty line. */
    void clear();

    /** What it is capable of. */
    Traits traits();

    /**
     * Asks the person at the keyboard and returns the answer; empty when nobody is there, or at end of input.
     */
    Optional<String> ask(String question);

    /**
     * Reads a secret without echo, or the next line of standard input if there is no keyboard. Empty at end
     * of input.
     */
    Optional<String> askSecret(String question);

    /**
     * What a screen is capable of.
     *
     * @param width columns of a line, at least 20
     * @param isTerminal whether a person looks at it
     * @param hasKeyboard whether that person can answer
     * @param isUnicode whether it shows more than ASCII
     */
    record Traits(int width, boolean isTerminal, boolean hasKeyboard, boolean hasColours,
            boolean isUnicode) {}
}
