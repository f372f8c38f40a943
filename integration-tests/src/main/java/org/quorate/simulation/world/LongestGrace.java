package org.quorate.simulation.world;

import org.quorate.state.Command;

/** The longest that the configuration has ever let a node keep a resource beyond its lease and budget. */
public final class LongestGrace {

    /** The time to stop and the reset, on top of the grace under a watchdog. */
    private static final long WATCHDOG_ADDS = 5_000_000_000L + SimulatedWatchdog.RESET_TAKES.toNanos();
    /** The timeouts of the demotions and stops of the largest family. */
    private static final long STOPPING = 6_000_000_000L;

    private final World world;
    private long configured;
    private long planned;
    /** Whether a resource was unmanaged, or the cluster was a pair. */
    private boolean isUnlimited;

    LongestGrace(World world) {
        this.world = world;
    }

    void agreed(Invariant.Agreed entry) {
        var state = entry.after();
        if (entry.command() instanceof Command.NodeRestarting) {
            planned = Math.max(planned, Command.NodeRestarting.WINDOW.toNanos());
        }
        if (state.configuration().primitives().isEmpty()) {
            return;
        }
        if (state.voters().hasPairRules()) {
            isUnlimited = true;
            configured = Math.max(configured, Promise.beforeFencing(state.configuration()));
        }
        if (Promise.isQuorumGivenUp(state, world)) {
            planned = Math.max(planned, Promise.quorumGrace(state.configuration()) + STOPPING
                    + Command.NodeRestarting.WINDOW.toNanos());
        }
        if (entry.command() instanceof Command.EditConfiguration) {
            for (var resource : world.cib().services()) {
                world.machines().forEach(machine -> configured = Math.max(configured,
                        Promise.grace(state.configuration(), resource, machine)));
                if (Promise.isUnmanaged(state.configuration(), resource)) {
                    isUnlimited = true;
                }
            }
        }
    }

    /** The longest grace of any resource, and what a watchdog adds. */
    public long ofAnyResource() {
        return configured + (world.graces().watchdogs().isEmpty() ? 0 : WATCHDOG_ADDS);
    }

    /** Like {@link #ofAnyResource}, and what restarts, shutdowns and maintenance have added. */
    public long withPlannedWork() {
        return isUnlimited ? Promise.FOR_EVER : ofAnyResource() + planned;
    }

    /** The longest that one change of voters may wait for terms, or for a restart that never ends. */
    public long ofAVoterChange() {
        return ofAnyResource() + planned;
    }
}
