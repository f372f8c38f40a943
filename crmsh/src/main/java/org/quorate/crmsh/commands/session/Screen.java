package org.quorate.crmsh.commands.session;

import java.util.Optional;
import org.quorate.display.Paint;
import org.quorate.display.Viewport;

/** A command's output, and its way to ask the user. */
public interface Screen {

    /** Prints a line on standard output. The text may contain newlines. */
    void line(String text);

    /** Prints a line on standard error. The text may contain newlines. */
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

    /** Clears the terminal. Prints an empty line if the output is not a terminal. */
    void clear();

    /** The capabilities of this screen. */
    Traits traits();

    /** Asks the user and returns the answer; empty without a keyboard or at end of input. */
    Optional<String> ask(String question);

    /**
     * Reads a secret without echo, or the next line of standard input if there is no keyboard. Empty at end
     * of input.
     */
    Optional<String> askSecret(String question);

    /**
     * The capabilities of a screen.
     *
     * @param width the number of columns, at least 20
     * @param isTerminal whether the output goes to a terminal
     * @param hasKeyboard whether the user can answer questions
     * @param isUnicode whether non-ASCII characters can be shown
     */
    record Traits(int width, boolean isTerminal, boolean hasKeyboard, boolean hasColours,
            boolean isUnicode) {

        public Viewport viewport() {
            return new Viewport(width, new Paint(hasColours), isUnicode);
        }
    }
}
