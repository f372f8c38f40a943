package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Extracts the definitions from a file that was written as shell input. It drops {@code crm configure}
 * prefixes and lines such as {@code commit}.
 */
final class Script {

    private static final Set<String> ENDS = Set.of("commit", "verify", "up", "end", "back", "quit", "bye",
            "exit");

    private Script() {}

    static List<List<Token>> definitions(List<List<Token>> lines) {
        var definitions = new ArrayList<List<Token>>();
        for (var line : lines) {
            int from = line.getFirst().is("crm") && line.size() > 1 ? 1 : 0;
            from += line.get(from).is("configure") ? 1 : 0;
            var words = line.subList(from, line.size());
            if (!words.isEmpty() && !isEnd(words) && !words.getFirst().is("show")) {
                definitions.add(words);
            }
        }
        return definitions;
    }

    private static boolean isEnd(List<Token> words) {
        return ENDS.contains(words.getFirst().text().toLowerCase(Locale.ROOT))
                && (words.size() == 1 || (words.size() == 2 && words.getFirst().is("commit")
                        && words.getLast().is("force")));
    }
}
