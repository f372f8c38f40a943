package org.quorate.crmsh.heartbeat;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.imported.Word;

/** Splits Heartbeat's files into lines and words. */
final class Lines {

    private static final char COMMENT = '#';
    private static final char CONTINUED = '\\';

    private Lines() {}

    /**
     * The words of each non-empty line. {@code #} starts a comment. A trailing backslash continues a line,
     * but not a comment.
     */
    static List<List<Word>> of(SavedText file) {
        var lines = new ArrayList<List<Word>>();
        var words = new ArrayList<Word>();
        int number = 0;
        for (var text : file.text().lines().toList()) {
            number++;
            int comment = text.indexOf(COMMENT);
            var said = (comment < 0 ? text : text.substring(0, comment)).replaceAll("\\p{Cf}", "")
                    .replaceAll("[\\s\\p{Z}]+", " ").strip();
            boolean goesOn = !said.isEmpty() && said.charAt(said.length() - 1) == CONTINUED;
            for (var word : (goesOn ? said.substring(0, said.length() - 1) : said).split(" ", -1)) {
                if (!word.isEmpty()) {
                    words.add(new Word(word, file.name(), number));
                }
            }
            if (!goesOn && !words.isEmpty()) {
                lines.add(List.copyOf(words));
                words.clear();
            }
        }
        if (!words.isEmpty()) {
            lines.add(List.copyOf(words));
        }
        return lines;
    }
}
