package org.quorate.crmsh.completion;

import java.util.List;

/**
 * Where the cursor is.
 *
 * @param level the level of the shell; empty for the root
 * @param before the whole words before the cursor
 * @param word the letters between the last blank and the cursor
 */
public record CursorPosition(String level, List<String> before, String word) {

    public CursorPosition {
        before = List.copyOf(before);
    }

    CursorPosition descend() {
        return new CursorPosition(before.getFirst(), before.subList(1, before.size()), word);
    }

    /** The command as typed. Requires at least one complete word before the cursor. */
    String command() {
        return before.getFirst();
    }

    /** The complete words after the command. */
    List<String> arguments() {
        return before.subList(1, before.size());
    }
}
