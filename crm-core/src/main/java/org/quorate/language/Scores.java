package org.quorate.language;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Score;

/** Scores as words that end in a colon: {@code 100:}, {@code -inf:}, {@code advisory:}. */
final class Scores {

    private Scores() {}

    static boolean isScore(Token token) {
        return token.text().length() > 1 && token.text().endsWith(":") && token.text().indexOf('=') < 0;
    }

    static String word(Token token) {
        return token.text().substring(0, token.text().length() - 1);
    }

    /** Parses a score. Empty if the word is not a score; it may then name a score attribute. */
    static Optional<Score> parse(Token token) {
        var word = Typography.withMinus(word(token)).toLowerCase(Locale.ROOT);
        return switch (word) {
            case "advisory" -> Optional.of(Score.ZERO);
            case "mandatory" -> Optional.of(Score.INFINITY);
            default -> Score.parse(word);
        };
    }

    /** Converts a valid score to its CIB spelling, keeping a plus sign. */
    static String written(Token token) {
        var word = Typography.withMinus(word(token));
        return word.matches("[+-]?\\d+")
                ? word
                : (word.startsWith("+") ? "+" : "") + parse(token).orElseThrow();
    }

    /** A score of the CIB as crmsh prints it: {@code inf:}, {@code -inf:}, {@code 100:}. */
    static String print(String written) {
        return written.replace("INFINITY", "inf") + ":";
    }

    /** Takes a score and records its spelling in {@code written}. Reports a missing or invalid score. */
    static Optional<Score> take(Cursor cursor, Map<String, String> written, String what) {
        if (cursor.atEnd() || !isScore(cursor.peek())) {
            cursor.expected(what);
            return Optional.empty();
        }
        var token = cursor.take();
        var score = parse(token);
        if (score.isEmpty()) {
            cursor.problem(token, "'" + token + "' is not a score (a number, inf or -inf, and a colon)");
        }
        score.ifPresent(_ -> written.put("score", written(token)));
        return score;
    }
}
