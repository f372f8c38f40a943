package org.quorate.crmsh.commands;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.quorate.model.text.Suggestion;

/** Matches an abbreviated word against names. */
final class Names {

    private Names() {}

    /** The result of a match. */
    sealed interface Match {

        record One(String name) implements Match {}

        record Several(List<String> names) implements Match {}

        record None(String hint) implements Match {}
    }

    /** @param first the names that win when the word is a prefix of several */
    static Match match(String word, Collection<String> names, Collection<String> first) {
        var match = match(word, names);
        if (match instanceof Match.Several(var several)) {
            var preferred = several.stream().filter(first::contains).toList();
            return preferred.size() == 1 ? new Match.One(preferred.getFirst()) : match;
        }
        return match;
    }

    /** The names that begin with the word's first letter and hold its other letters in order. */
    static List<String> withSubsequence(String word, Collection<String> names) {
        var found = names.stream().filter(name -> isSubsequence(word, name)).sorted().toList();
        // "shw" is show, although it is a subsequence of show-property too.
        return !found.isEmpty() && found.getLast().startsWith(found.getFirst())
                ? List.of(found.getFirst())
                : found;
    }

    private static boolean isSubsequence(String word, String name) {
        int found = 0;
        for (int i = 0; i < name.length() && found < word.length(); i++) {
            found += name.charAt(i) == word.charAt(found) ? 1 : 0;
        }
        return found > 0 && found == word.length() && name.charAt(0) == word.charAt(0);
    }

    /** Matches the exact name if there is one, otherwise the names that begin with the word. */
    static Match match(String word, Collection<String> names) {
        var sorted = new TreeSet<>(names);
        if (sorted.contains(word)) {
            return new Match.One(word);
        }
        var prefixed = sorted.stream().filter(name -> name.startsWith(word)).toList();
        if (prefixed.size() == 1) {
            return new Match.One(prefixed.getFirst());
        }
        if (prefixed.size() > 1) {
            return new Match.Several(prefixed);
        }
        return new Match.None(Suggestion.hint(word, names));
    }
}
