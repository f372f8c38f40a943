package org.quorate.crmsh.imported;

import java.util.Collection;
import java.util.regex.Pattern;
import org.quorate.language.ProblemLocator;
import org.quorate.model.Problem;

/** An input file: its name for messages, and its text with LF line ends. */
public record SavedText(String name, String text) {

    /** Adds the source line to a problem, if some line contains the word that the problem names. */
    public static Problem locate(Problem problem, Collection<SavedText> files) {
        var blamed = ProblemLocator.blamed(problem);
        if (blamed.isEmpty()) {
            return problem;
        }
        var word = Pattern.compile("(?<![\\w.-])" + Pattern.quote(blamed) + "(?![\\w.-])");
        for (var file : files) {
            int number = 0;
            for (var line : file.text().lines().toList()) {
                number++;
                if (word.matcher(line).find()) {
                    return new Problem(file.name() + ", line " + number, problem.toString());
                }
            }
        }
        return problem;
    }
}
