package org.quorate.crmsh.imported;

import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/**
 * The result of importing another cluster manager's files.
 *
 * @param configuration the equivalent configuration
 * @param notes advice, and lines whose loss changes nothing
 * @param leftOut what will behave differently, each with advice
 * @param problems the lines that could not be understood and were not imported
 */
public record Imported(Configuration configuration, List<Problem> notes, List<Problem> leftOut,
        List<Problem> problems) {

    public Imported {
        notes = List.copyOf(notes);
        leftOut = List.copyOf(leftOut);
        problems = List.copyOf(problems);
    }
}
