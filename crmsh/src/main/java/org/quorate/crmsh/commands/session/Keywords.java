package org.quorate.crmsh.commands.session;

import java.util.Collection;
import java.util.List;
import org.quorate.model.text.Suggestion;

/** Checks the arguments that a command takes from a fixed list. */
public final class Keywords {

    private Keywords() {}

    public static void check(String command, List<String> words, Collection<String> allowed) {
        for (var word : words) {
            if (!allowed.contains(word)) {
                var hint = Suggestion.hint(word, allowed);
                throw Refusal.usage(command + ": unknown word '" + word + "'"
                        + (hint.isEmpty() ? "; expected " + String.join(", ", allowed) : hint));
            }
        }
    }
}
