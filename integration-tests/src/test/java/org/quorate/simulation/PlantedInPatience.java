package org.quorate.simulation;

import static org.quorate.simulation.PlantedInTerms.changed;
import static org.quorate.simulation.PlantedInTerms.obeying;

import java.time.Duration;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.HeartbeatCore;
import org.quorate.membership.lease.HeartbeatEffect;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.Step;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.Hold;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.SimulatedWatchdog;
import org.quorate.simulation.world.Site;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Silence;
import org.quorate.state.Terms;

/** Planted bugs that harm a healthy service, and give it no second owner. Each comment describes the bug. */
final class PlantedInPatience {

    private PlantedInPatience() {}

    /** A node gives its resources up as soon as its lease ends. */
    static final class GraceIgnored extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return changed(state, owner -> obeying(owner,
                    old -> new Terms(old.guard(), Duration.ZERO, old.stopTime(), old.takeoverWait())));
        }
    }

    /** The daemon takes a resource for running that the guardian has paused just before a renewal. */
    static final class ClosingIsOverlooked extends Seams {

        @Override
        public NodeEvent closed(ResourceId resource) {
            return new NodeEvent.Woken();
        }
    }

    /** What could be paused is killed. */
    static final class KilledInsteadOfPaused extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return effect instanceof NodeEffect.Pause(var resource) ? new NodeEffect.Kill(resource) : effect;
        }
    }

    /** A stop gets only its share of the isolation budget, although a takeover needs fencing. */
    static final class EveryStopIsHurried extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return effect instanceof NodeEffect.Isolate(var chains, var deadline)
                    ? new NodeEffect.Isolate(chains,
                            Math.min(deadline, by.boot() + Timings.DEFAULT.stopping().toNanos()))
                    : effect;
        }
    }

    /** The graces of a node end with its loss. */
    static final class FencedAtOnce extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return changed(super.apply(before, index, command),
                    owner -> PlantedInTerms.on(owner, owner.terms(),
                            owner.standing() instanceof PossibleOwner.Standing.Lost(var at, _)
                                    ? new PossibleOwner.Standing.Lost(at,
                                            new Silence.Lasted(Duration.ofHours(1)))
                                    : owner.standing()));
        }
    }

    /** The watchdog's deadline leaves out the grace and the time to stop. */
    static final class ResetAtOnce extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return effect instanceof NodeEffect.Instruct(var orders)
                    ? new NodeEffect.Instruct(changed(orders, ResetAtOnce::sooner))
                    : effect;
        }

        private static Hold sooner(Hold hold) {
            var old = hold.offsets();
            return PlantedInTerms.with(hold, new Hold.Offsets(old.release(), old.kill(), old.guardian(),
                    Math.min(old.reset(), SimulatedWatchdog.RESET_TAKES.toNanos())));
        }
    }

    /** A resource in maintenance stays under its lease. */
    static final class MaintenanceIgnored extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return changed(state, owner -> obeying(owner, old -> old.guard() == Guard.UNMANAGED
                    ? new Terms(Guard.PAUSE, Duration.ZERO, Duration.ZERO, old.takeoverWait())
                    : old));
        }
    }

    /** The heartbeats start no election, so each waits for Raft's own timeout. */
    static final class ElectionsAreLeftToRaft extends Seams {

        @Override
        public Step step(Site by, HeartbeatCore core, HeartbeatState state, HeartbeatEvent event, long now) {
            var step = super.step(by, core, state, event, now);
            return new Step(step.state(), step.effects().stream()
                    .filter(effect -> !(effect instanceof HeartbeatEffect.StandForElection)).toList(),
                    step.wakeAt());
        }
    }

    /** A lease that returns resumes nothing. */
    static final class NothingIsResumed extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return effect instanceof NodeEffect.Resume ? new NodeEffect.Say("stays paused") : effect;
        }
    }
}
