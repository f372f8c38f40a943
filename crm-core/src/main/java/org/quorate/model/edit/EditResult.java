package org.quorate.model.edit;

import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/** The result of applying edits to a configuration. */
public sealed interface EditResult {

    /** All edits were applied. The result has not been validated. */
    record Edited(Configuration configuration) implements EditResult {}

    /** At least one edit names something that does not exist. Nothing was applied. */
    record Impossible(List<Problem> problems) implements EditResult {

        public Impossible {
            problems = List.copyOf(problems);
        }
    }
}
