package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.Problem;
import org.quorate.model.text.Durations;

/** Collects the import's warnings and errors in order, without duplicates. */
final class ImportProblems {

    private static final Pattern TIME = Pattern.compile("\\d{1,7}(\\.\\d{1,9})?");

    private final List<Problem> notes = new ArrayList<>();
    private final List<Problem> leftOut = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    List<Problem> leftOut() {
        return leftOut;
    }

    List<Problem> problems() {
        return problems;
    }

    List<Problem> notes() {
        return notes;
    }

    /** Says something that changes no behaviour. */
    void note(Word where, String message) {
        add(notes, where.problem(message));
    }

    void note(String message) {
        add(notes, new Problem("", message));
    }

    /** Reports something that will behave differently. */
    void leaveOut(Word where, String message) {
        add(leftOut, where.problem(message));
    }

    void refuse(Word where, String message) {
        add(problems, where.problem(message));
    }

    private static void add(List<Problem> list, Problem problem) {
        if (!list.contains(problem)) {
            list.add(problem);
        }
    }

    /** The integer after a keyword, or the default if it is missing or invalid. */
    int whole(Statement block, String keyword, int usual, int least, int most) {
        var line = block.last(keyword);
        if (line.isEmpty()) {
            return usual;
        }
        var word = line.get().argument(0).orElse(line.get().keyword());
        if (word.text().matches("-?\\d{1,9}")) {
            int number = Integer.parseInt(word.text());
            if (least <= number && number <= most) {
                return number;
            }
        }
        refuse(word, "'" + word + "' is not a valid " + keyword
                + ": expected a number from " + least + " to " + most);
        return usual;
    }

    /** Converts the possibly fractional seconds after a keyword to a crm duration. */
    String seconds(Statement block, String keyword, String usual) {
        return block.value(keyword).map(word -> {
            if (!TIME.matcher(word.text()).matches()) {
                refuse(word,
                        "'" + word + "' is not a valid " + keyword
                                + ": expected a number of seconds, such as 2 or 0.5");
                return usual;
            }
            return Durations
                    .text(java.time.Duration.ofMillis(Math.round(Double.parseDouble(word.text()) * 1000)));
        }).orElse(usual);
    }
}
