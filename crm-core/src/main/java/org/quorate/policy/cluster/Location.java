package org.quorate.policy.cluster;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.model.Score;

/**
 * A location constraint, with its rules evaluated to scores.
 *
 * @param role the role to which it applies, null for any
 */
public record Location(String id, ScheduledResource resource, @Nullable Role role, Weight.Discovery discovery,
        SequencedMap<Node, Score> scores) {

    public Location {
        scores = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(scores));
    }
}
