package org.quorate.state.apply;

import org.quorate.model.Configuration;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.ownership.FoundDetection;
import org.quorate.state.ownership.TakeoverWaits;

/**
 * Changes the {@link FoundDetection} under the rules of an edit. The configuration keeps its version, so an
 * operator's open edit stays valid, and there is nothing to undo.
 */
final class DetectionChanges {

    private DetectionChanges() {}

    static Applied stalled(ClusterState state, Command.StallsReported report) {
        return FoundDetection.raised(state, report).map(raised -> changed(state, raised))
                .orElseGet(() -> Applied.duplicate(state));
    }

    static Applied calm(ClusterState state, Command.CalmReported report) {
        var noted = FoundDetection.noted(state, report);
        return FoundDetection.halved(noted.state()).filter(_ -> noted.outcome() instanceof Outcome.Accepted)
                .map(halved -> changed(noted.state(), halved)).orElse(noted);
    }

    /** Without the longer waits, a takeover would begin while the owner still has the longer lease. */
    private static Applied changed(ClusterState state, Configuration next) {
        var problems = UnsafeEdits.problems(state, next);
        var cib = state.cib();
        return problems.isEmpty()
                ? Applied.relevant(TakeoverWaits.reconfigured(state, state.withCib(
                        new VersionedConfiguration(cib.version(), next, cib.history(), cib.removed(),
                                cib.access()))))
                : Applied.refused(state, problems);
    }
}
