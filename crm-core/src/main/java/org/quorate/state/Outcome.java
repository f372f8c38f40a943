package org.quorate.state;

import java.util.List;
import org.quorate.model.Problem;

/** The result of applying a command. */
public sealed interface Outcome {

    /** The command took effect at this index. */
    record Accepted(long index) implements Outcome {}

    /** The command had already taken effect, so nothing changed. */
    record Duplicate() implements Outcome {}

    /** The command was refused for these reasons. */
    record Refused(List<Problem> problems) implements Outcome {

        public Refused {
            problems = List.copyOf(problems);
        }
    }
}
