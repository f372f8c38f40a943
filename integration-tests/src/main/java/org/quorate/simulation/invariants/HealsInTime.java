package org.quorate.simulation.invariants;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.dc.DcState;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Violation;
import org.quorate.simulation.world.World;

/**
 * Once no fault is at work and all voters run, there is a DC within 2 s. All services run 2 s later, unless
 * an agent, a fence device or the operator stands in the way. A takeover that has begun may add its wait.
 */
public final class HealsInTime implements Invariant {

    private static final long DC_WITHIN = 2_000_000_000L;
    private static final long SERVICES_WITHIN = 4_000_000_000L;
    /** How long a healthy cluster may lack a DC while its leadership moves. */
    private static final long HANDING_OVER = 500_000_000L;
    private static final long LOOK_EVERY = 100_000_000L;
    private static final List<Enum<?>> OBSTACLES = Stream
            .<Enum<?>[]>of(AgentBehaviour.Defect.values(), Trouble.SwitchFault.values(),
                    new Enum<?>[]{FaultEffect.SERVICE_FAILED})
            .flatMap(Arrays::stream).toList();

    private long dcSeenAt;
    private long backsOffUntil;
    private boolean hasOwnerRebooted;
    private long nextLook = Scenario.BOOT - HANDING_OVER;

    @Override
    public void afterStep(World world) {
        long now = world.agenda().now();
        if (now < nextLook) {
            return;
        }
        nextLook = now + LOOK_EVERY;
        if (world.machines().stream().anyMatch(HealsInTime::isDc)) {
            dcSeenAt = now;
        }
        // The first verdict can fall into a handover, so it needs the looks before it.
        if (now < Scenario.BOOT) {
            return;
        }
        if (!world.voterAdmin().isIdle() || world.log().newestVoters().stream()
                .anyMatch(voter -> world.machine(voter).daemon() == null)) {
            world.disturbedUntil(now);
        }
        if (now <= world.disturbedUntil() && now > dcSeenAt + HANDING_OVER && countsARemovedVoter(world)) {
            backsOffUntil = now + World.BACKING_OFF;
        }
        long healed = Math.max(world.disturbedUntil(), backsOffUntil);
        if (now > healed + DC_WITHIN) {
            require(now < dcSeenAt + HANDING_OVER,
                    () -> "there is no DC, and nothing was in the way since " + healed / 1e9);
        }
        // A start waits for the terms of an earlier boot, which planned work can make long.
        hasOwnerRebooted |= !world.log().newest().evidence().formerOwners().isEmpty();
        long grace = hasOwnerRebooted
                ? world.longestGrace().ofAVoterChange()
                : world.longestGrace().ofAnyResource();
        if (now > healed + SERVICES_WITHIN + grace
                && !world.operator().hasHeldBack()
                && OBSTACLES.stream().allMatch(obstacle -> world.happenings().of(obstacle) == 0)) {
            try {
                new EverythingRuns().requireServices(world);
            } catch (Violation late) {
                require(false,
                        () -> "nothing was in the way since " + healed / 1e9 + ": " + late.getMessage());
            }
        }
    }

    /** A majority of the voters then stands for election in vain, because Raft's majority is larger. */
    private static boolean countsARemovedVoter(World world) {
        var voters = world.log().newestVoters();
        return voters.stream()
                .anyMatch(voter -> !voters.containsAll(world.machine(voter).disk().peers().keySet()));
    }

    static boolean isDc(Machine machine) {
        var living = machine.daemon();
        return living != null && living.loops().dc().office() == DcState.Office.IN;
    }
}
