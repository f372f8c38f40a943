package org.quorate.crmsh.commands.session;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.display.Paint.Tone;
import org.quorate.model.text.Printable;

/** Colours printed configuration: keywords, ids, names, scores and comments. XML stays plain. */
final class Highlight {

    /** A comment line, or a word with its quoted parts. */
    private static final Pattern WORD = Pattern.compile(
            "(?m)^#.*+|(?:[^\\s\"']++|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')++");
    private static final Pattern SCORE = Pattern
            .compile("[-+]?(inf|INFINITY|\\d+):|(Mandatory|Optional|Serialize):");
    private static final Set<String> KEYWORDS = Set.of("params", "meta", "op", "operations", "utilization",
            "attributes", "rule", "and", "or", "to", "select", "network", "storage", "primitive");

    private Highlight() {}

    /** Colours the text, and neutralises any control characters in it. */
    static String of(String configuration) {
        var text = Printable.text(configuration);
        if (text.startsWith("<")) {
            return text;
        }
        var painted = new StringBuilder();
        int end = 0;
        int column = 0;
        for (MatchResult word : WORD.matcher(text).results().toList()) {
            column = word.start() == 0 || text.charAt(word.start() - 1) == '\n' ? 0 : column + 1;
            painted.append(text, end, word.start()).append(word(word.group(), column));
            end = word.end();
        }
        return painted.append(text, end, text.length()).toString();
    }

    /** @param column the index of the word within its object */
    private static String word(String word, int column) {
        int equals = word.indexOf('=');
        if (column == 0) {
            return (word.startsWith("#") ? Tone.QUIET : Tone.KEYWORD).around(word);
        }
        if (equals > 0) {
            return Tone.NAME.around(word.substring(0, equals)) + word.substring(equals);
        }
        if (column == 1 && !word.equals("\\")) {
            return Tone.STRONG.around(word);
        }
        if (KEYWORDS.contains(word)) {
            return Tone.KEYWORD.around(word);
        }
        return SCORE.matcher(word).matches() ? Tone.SCORE.around(word) : word;
    }
}
