package org.quorate.model;

import java.util.List;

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
