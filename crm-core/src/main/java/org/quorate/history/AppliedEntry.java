package org.quorate.history;

import java.util.LinkedHashSet;
import java.util.List;
import org.quorate.model.ResourceId;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;

/** One log entry, with the previous state and the result of applying it. */
public record AppliedEntry(ClusterState before, Command command, Applied applied, EntryNotes notes) {

    public ClusterState after() {
        return applied.state();
    }

    public long index() {
        return after().position().index();
    }

    public boolean isAccepted() {
        return applied.outcome() instanceof Outcome.Accepted;
    }

    /** The resource, then the group and the clone that hold it. */
    List<String> family(ResourceId id) {
        var family = new LinkedHashSet<String>();
        family.add(id.value());
        family.add(id.resource().value());
        before.configuration().containerOf(id).ifPresent(parent -> family.add(parent.id().value()));
        family.add(before.configuration().topOf(id).value());
        return List.copyOf(family);
    }
}
