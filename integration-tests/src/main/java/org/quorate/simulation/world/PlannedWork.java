package org.quorate.simulation.world;

import org.quorate.node.NodeEvent;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;

/** The administrator's work on daemons and services: shutdowns, restarts and upgrades. */
final class PlannedWork {

    private static final long LOOK_EVERY = 150_000_000L;

    private final World world;
    private final long end;
    private GraceSetup.Release release;

    /** @param end the end of the fault phase, after which nothing new begins */
    PlannedWork(World world, long end) {
        this.world = world;
        this.end = end;
        this.release = world.graces().release();
    }

    /** The feature level of a daemon that starts now. */
    int featureLevel() {
        return release == GraceSetup.Release.NEWEST ? FeatureLevel.NEWEST : FeatureLevel.NEWEST - 1;
    }

    /** Asks all daemons to leave. Each is started again that long after its exit. */
    void shutDownAll(long length) {
        for (var machine : world.machines()) {
            if (machine.daemon() != null) {
                machine.returnsAfter(length);
                machine.askToLeave();
            }
        }
    }

    /** Restarts the daemon, and leaves its resources running. */
    void restart(Machine machine) {
        var living = machine.daemon();
        if (living != null && world.agenda().now() < end) {
            machine.returnsAfter(world.dice().millis(100, 1200));
            living.loops().offer(new NodeEvent.RestartAsked());
        }
    }

    /** Does what the DC of the last release did in a new cluster. */
    void turnOnGraces() {
        if (release == GraceSetup.Release.LAST && !FeatureLevel.allowsActions(world.log().newest())) {
            world.operator().turnOnGraces();
            world.agenda().in(LOOK_EVERY, this::turnOnGraces);
        }
    }

    /** Installs the newest release, and restarts one daemon after the other. */
    void upgrade() {
        release = GraceSetup.Release.NEWEST;
        var state = world.log().newest();
        if (FeatureLevel.isNewest(state)) {
            // The level does not wait for a new voter that has never joined. Its daemon exits at that entry.
            world.machines().stream().filter(PlannedWork::runsOldDaemon).toList()
                    .forEach(machine -> machine.exit("it does not know the stored feature level"));
            return;
        }
        if (world.agenda().now() >= end && world.machines().stream().noneMatch(PlannedWork::runsOldDaemon)) {
            return;
        }
        var old = state.nodes().entrySet().stream()
                .filter(node -> node.getValue().traits().featureLevel() < FeatureLevel.NEWEST).findFirst();
        if (old.isEmpty()) {
            // A voter that has not joined yet is not in the state.
            world.machines().stream().filter(PlannedWork::runsOldDaemon).findFirst()
                    .ifPresent(this::restart);
        } else if (old.get().getValue().presence() == NodeStatus.Presence.MEMBER
                && runsOldDaemon(world.machine(old.get().getKey()))) {
            restart(world.machine(old.get().getKey()));
        }
        world.agenda().in(LOOK_EVERY, this::upgrade);
    }

    private static boolean runsOldDaemon(Machine machine) {
        var living = machine.daemon();
        return living != null && living.loops().local().self().traits().featureLevel() < FeatureLevel.NEWEST;
    }

    /** Restarts the services that are in maintenance, so that the guardian cannot find their processes. */
    void restartByHand() {
        var state = world.log().newest();
        for (var machine : world.machines()) {
            for (var resource : machine.services().owned().keySet()) {
                if (Promise.isUnmanaged(state.configuration(), resource)
                        && machine.promises().of(resource).equals(Promise.UNTOUCHED)
                        && machine.services().isActive(resource)) {
                    world.trace().add(machine, () -> resource + " is restarted by hand");
                    world.happened(FaultEffect.ESCAPED);
                    machine.services().escape(resource);
                }
            }
        }
    }
}
