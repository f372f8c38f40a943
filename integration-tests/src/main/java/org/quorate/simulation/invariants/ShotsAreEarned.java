package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.options.OptionCatalog;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.Owners;

/**
 * A node of a pair shoots only after the grace without a lease, unless its peer was found off since. It never
 * does in standby, in maintenance, or while either node owns something unmanaged.
 */
public final class ShotsAreEarned implements Invariant {

    private final Map<Machine, Long> foundOffAt = new HashMap<>();

    @Override
    public void foundOff(Machine machine) {
        foundOffAt.put(machine, machine.world().agenda().now());
    }

    @Override
    public void shoots(Machine machine, Machine target) {
        var configuration = machine.world().log().newest().configuration();
        // A node shoots by the failure-detection of its whole log, also if its last lease had another.
        long leaseEnd = Math.max(0,
                machine.longestLease().confirmedFrom() + Owners.timings(configuration).lease().toNanos());
        long grace = foundOffAt.getOrDefault(target, -1L) >= leaseEnd
                ? 0
                : Promise.beforeFencing(configuration);
        boolean isVoter = machine.world().log().newestVoters().contains(target.name());
        require(!isVoter || machine.promises().hasPassed(grace, leaseEnd) || hasOwnLease(machine, target),
                () -> machine + " shoots " + target + ", and had a lease until " + leaseEnd / 1e9);
        require(!OptionCatalog.isOn(configuration, "maintenance-mode"),
                () -> machine + " shoots " + target + " in maintenance-mode");
        require(configuration.node(machine.name())
                .filter(node -> "on".equals(node.attributes().values().get("standby"))).isEmpty(),
                () -> machine + " is in standby, and shoots " + target);
        machine.world().log().newest().resources()
                .forEach((id, status) -> require(
                        status.owners().stream().map(PossibleOwner::node)
                                .noneMatch(List.of(machine.name(), target.name())::contains)
                                || !Promise.isUnmanaged(configuration, id),
                        () -> machine + " shoots " + target + " while " + id + " is unmanaged"));
    }

    /** A node that has not applied its peer's return is a majority by itself. */
    private static boolean hasOwnLease(Machine machine, Machine target) {
        var living = machine.daemon();
        return living != null && !living.state().voters().allow(target.name());
    }
}
