package org.quorate.decision.situation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.work.Action;

/**
 * A resource on a member node, as it will be when its actions in flight have succeeded.
 *
 * @param known its state in the log
 * @param inFlight the actions that may be running there now, in order
 * @param failures the unexpired failures
 * @param monitors the keys of the recurring monitors, including those in flight
 */
public record Observed(ResourceOnNode known, Activity activity, List<Action> inFlight,
        SortedMap<String, Failures> failures, Set<String> monitors) {

    static final Activity.Failing FAILED_AT_PROBE = new Activity.Failing(Role.STARTED, "monitor_0");

    public Observed {
        inFlight = List.copyOf(inFlight);
        monitors = Set.copyOf(monitors);
    }

    /** The probe for which the log counts the resource as failed on that node, if there is one. */
    static Optional<OpRecord> failedProbe(ResourceOnNode known) {
        return known.activity().equals(FAILED_AT_PROBE)
                ? Optional.ofNullable(known.operations().get(FAILED_AT_PROBE.key()))
                : Optional.empty();
    }

    Observed withFailures(SortedMap<String, Failures> changed) {
        return new Observed(known, activity, inFlight, changed, monitors);
    }

    /** Whether it was found healthy while another node owned it, and the log has no start of it since. */
    public boolean isFoundSecond() {
        return activity instanceof Activity.Active && known.activity().equals(FAILED_AT_PROBE);
    }

    public boolean isUnknown() {
        return activity instanceof Activity.Unknown;
    }

    /** The role that the resource may have on the node; empty if it is stopped or its state is unknown. */
    public Optional<Role> role() {
        return switch (activity) {
            case Activity.Unknown() -> Optional.empty();
            case Activity.Inactive() -> Optional.empty();
            case Activity.Active(var role) -> Optional.of(role);
            case Activity.Failing(var role, _) -> Optional.of(role);
            case Activity.StopFailed(var role) -> Optional.of(role);
        };
    }

    public boolean isActive() {
        return role().isPresent();
    }
}
