package org.quorate.decision;

import java.util.List;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Reason;

/** A resource on the wrong node or in the wrong state, which no action can correct now. */
public record Blocked(ResourceId resource, List<Reason> reasons) {

    public Blocked {
        reasons = List.copyOf(reasons);
    }
}
