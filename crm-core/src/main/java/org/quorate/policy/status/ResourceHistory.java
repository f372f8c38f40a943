package org.quorate.policy.status;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Recorded;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;

/** Reads the history of one resource on one node, from its oldest operation to its newest. */
final class ResourceHistory {

    private final OperationHistory operations;
    private final Consequences consequences;
    private final Set<ScheduledResource> containersToStop = new LinkedHashSet<>();

    ResourceHistory(Cluster cluster) {
        operations = new OperationHistory(cluster);
        consequences = new Consequences(cluster, containersToStop);
    }

    /** The bundle containers that must restart because of a failure inside. */
    Set<ScheduledResource> containersToStop() {
        return containersToStop;
    }

    void read(Primitive resource, Recorded recorded) {
        var roleBefore = resource.status().role();
        var findings = new Findings(resource, recorded.node());
        var seen = read(findings, recorded);
        if (isNeededLater(resource, seen)) {
            resource.history().add(seen);
        }
        consequences.apply(findings);
        Status.TargetRole.of(resource).ifPresent(role -> limit(resource, role));
        settleRole(resource, roleBefore, findings);
    }

    /** Returns the history that later phases should use. It is the same object if no entry changed. */
    private Recorded read(Findings findings, Recorded recorded) {
        var given = recorded.entries();
        var seen = given;
        for (int i = 0; i < given.size(); i++) {
            var entry = operations.read(findings, given.get(i));
            if (!entry.equals(given.get(i))) {
                seen = new ArrayList<>(seen);
                seen.set(i, entry);
            }
        }
        return seen.equals(given)
                ? recorded
                : new Recorded(recorded.node(), recorded.name(), recorded.agent(), List.copyOf(seen));
    }

    /** Most histories hold only a probe that found nothing. No later phase needs those. */
    private static boolean isNeededLater(Primitive resource, Recorded recorded) {
        if (resource.is(Flag.REMOVED) || resource.is(Flag.SURPLUS)
                || !recorded.agent().isSame(resource.agent())) {
            return !recorded.entries().isEmpty();
        }
        for (var entry : recorded.entries()) {
            if (!isAbsent(entry)) {
                return true;
            }
        }
        return false;
    }

    private static void limit(Primitive resource, Role role) {
        if (!resource.placement().isNextRoleKnown() || role.compareTo(resource.placement().nextRole()) < 0) {
            resource.placement().nextRole(role);
        }
    }

    /** The highest role on any node counts. */
    private static void settleRole(Primitive resource, Role before, Findings findings) {
        var found = findings.role();
        if (found.isPresent() || before != Role.STOPPED) {
            var role = found.orElse(Role.STOPPED);
            resource.status().role(before.compareTo(role) > 0 ? before : role);
        }
    }

    /** Whether the entry is a probe that found the resource stopped. */
    static boolean isAbsent(HistoryEntry entry) {
        return isProbe(entry) && entry.exit() == Exit.NOT_RUNNING && entry.status() == ExecutionStatus.DONE;
    }

    static boolean isProbe(HistoryEntry entry) {
        return entry.task().equals(Task.MONITOR) && entry.intervalMs() == 0;
    }
}
