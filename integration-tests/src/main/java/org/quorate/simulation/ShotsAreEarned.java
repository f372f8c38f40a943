package org.quorate.simulation;

import org.quorate.model.Configuration;
import org.quorate.model.OptionCatalog;
import org.quorate.state.Owners;

/** A node of a pair shoots only after the grace without a lease, and never in maintenance. */
final class ShotsAreEarned implements Invariant {

    @Override
    public void shoots(Machine machine, Machine target) {
        var configuration = machine.world().log().newest().configuration();
        long leaseEnd = Math.max(0, machine.longestLease().confirmedUntil() - excess(machine, configuration));
        long grace = Promise.beforeFencing(configuration);
        boolean isVoter = machine.world().log().newestVoters().contains(target.name());
        require(!isVoter || machine.promises().hasPassed(grace, leaseEnd) || hasOwnLease(machine, target),
                () -> machine + " shoots " + target + ", and had a lease until " + leaseEnd / 1e9);
        require(!OptionCatalog.isOn(configuration, "maintenance-mode"),
                () -> machine + " shoots " + target + " in maintenance-mode");
    }

    /** A lagging node has the lease of an older failure-detection, and shoots by that of its whole log. */
    private static long excess(Machine machine, Configuration newest) {
        var living = machine.daemon();
        return living == null
                ? 0
                : Math.max(0, Owners.timings(living.state().configuration()).lease()
                        .minus(Owners.timings(newest).lease()).toNanos());
    }

    /** A node that has not applied its peer's return is a majority by itself. */
    private static boolean hasOwnLease(Machine machine, Machine target) {
        var living = machine.daemon();
        return living != null && !living.state().voters().allow(target.name());
    }
}
