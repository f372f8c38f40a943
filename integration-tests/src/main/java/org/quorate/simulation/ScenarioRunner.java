package org.quorate.simulation;

import java.util.List;
import java.util.Optional;
import org.quorate.simulation.environment.FaultEffectCounts;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.invariants.AcknowledgedChangesStay;
import org.quorate.simulation.invariants.ActiveAtMostOnce;
import org.quorate.simulation.invariants.ActiveUnderLease;
import org.quorate.simulation.invariants.AgreedBeforeAction;
import org.quorate.simulation.invariants.DecidedOnNewestState;
import org.quorate.simulation.invariants.EqualStates;
import org.quorate.simulation.invariants.EverythingRuns;
import org.quorate.simulation.invariants.FailuresCountOnce;
import org.quorate.simulation.invariants.FencedBeforeTakeover;
import org.quorate.simulation.invariants.GivenBackUnderLease;
import org.quorate.simulation.invariants.GracesAreKept;
import org.quorate.simulation.invariants.HealsInTime;
import org.quorate.simulation.invariants.HealthyIsLeftAlone;
import org.quorate.simulation.invariants.MajorityHasEntry;
import org.quorate.simulation.invariants.NothingInFlightForgotten;
import org.quorate.simulation.invariants.OkIsTrue;
import org.quorate.simulation.invariants.OrderHolds;
import org.quorate.simulation.invariants.OwnersAreKnown;
import org.quorate.simulation.invariants.PlansAreAdopted;
import org.quorate.simulation.invariants.RestIsIdle;
import org.quorate.simulation.invariants.ShotsAreEarned;
import org.quorate.simulation.invariants.StopsAreNotCutShort;
import org.quorate.simulation.invariants.ThawedOnlyIfUnclaimed;
import org.quorate.simulation.invariants.TransitionsStaySmall;
import org.quorate.simulation.invariants.UnmanagedIsLeftAlone;
import org.quorate.simulation.invariants.VerdictsAreTrue;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.RecoveryPhase;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Violation;
import org.quorate.simulation.world.World;

/** Runs one scenario to its end, or to the first violation. */
final class ScenarioRunner {

    /** More events than this in one run indicate a livelock. */
    private static final long MOST_STEPS = 60_000;
    /** A long run may have one more event for each of these. */
    private static final long NANOS_PER_STEP = 500_000;
    /** Each change of voters waits for the longest terms, and the recovery begins after the last. */
    private static final int MOST_VOTER_CHANGES = 6;

    /** How often recovery is checked, so that a run can end early. */
    private static final long NEXT_LOOK = 500_000_000L;

    private ScenarioRunner() {}

    /**
     * The result of a run.
     *
     * @param steps the number of events
     * @param ended the end time, in virtual nanoseconds
     */
    record Result(Scenario scenario, Optional<Violation> violation, long steps, long ended,
            List<String> trace, FaultEffectCounts happenings) {

        /** The name of the violated invariant; empty if there is none. */
        String broken() {
            return violation.map(Violation::invariant).orElse("");
        }
    }

    static List<Invariant> invariants() {
        return List.of(new ActiveAtMostOnce(), new ActiveUnderLease(), new AgreedBeforeAction(),
                new MajorityHasEntry(), new EqualStates(), new AcknowledgedChangesStay(),
                new FailuresCountOnce(), new OwnersAreKnown(), new OrderHolds(), new DecidedOnNewestState(),
                new TransitionsStaySmall(), new PlansAreAdopted(),
                new NothingInFlightForgotten(), new FencedBeforeTakeover(), new EverythingRuns(),
                new RestIsIdle(), new ThawedOnlyIfUnclaimed(), new UnmanagedIsLeftAlone(),
                new HealthyIsLeftAlone(), new StopsAreNotCutShort(), new GracesAreKept(), new HealsInTime(),
                new GivenBackUnderLease(), new ShotsAreEarned(), new VerdictsAreTrue(), new OkIsTrue());
    }

    static Result run(Scenario scenario, Trace.Reader reader) {
        return run(scenario, new Seams(), reader);
    }

    static Result run(Scenario scenario, Seams seams, Trace.Reader reader) {
        return run(scenario, seams, invariants(), reader);
    }

    static Result run(Scenario scenario, Seams seams, List<Invariant> invariants, Trace.Reader reader) {
        var world = new World(scenario, seams, invariants, reader);
        Optional<Violation> violation = Optional.empty();
        try {
            play(world, scenario);
        } catch (Violation found) {
            violation = Optional.of(found);
        } catch (RuntimeException crash) {
            violation = Optional.of(crashed(crash));
        }
        violation.ifPresent(found -> world.trace().add("!!", found::getMessage));
        return new Result(scenario, violation, world.agenda().steps(), world.agenda().now(),
                world.trace().lines(), world.happenings());
    }

    private static Violation crashed(RuntimeException crash) {
        var where = crash.getStackTrace();
        return new Violation("NothingCrashes", crash + (where.length == 0 ? "" : " at " + where[0]));
    }

    private static void play(World world, Scenario scenario) {
        var agenda = world.agenda();
        for (var machine : world.machines()) {
            if (world.voters().contains(machine.name())) {
                agenda.at(world.dice().millis(0, 300), machine::startDaemon);
            }
        }
        agenda.at(1_200_000_000L, () -> world.operator().configure(scenario.edits()));
        for (var trouble : scenario.troubles()) {
            agenda.at(trouble.at(), () -> world.troubleMaker().begin(trouble));
        }
        long calm = scenario.calmFrom();
        var recovery = new RecoveryPhase(world, scenario);
        agenda.at(calm, recovery::begin);
        long rest = scenario.rest().toNanos();
        long end = calm + rest;
        for (long look = calm + NEXT_LOOK; look < end; look += NEXT_LOOK) {
            playUntil(world, look);
            if (recovery.mayBeOver(look) && world.isAtRest()) {
                return;
            }
            if (!world.voterAdmin().isIdle() || !world.log().newest().voters().haveSettled()) {
                end = Math.min(look, calm + MOST_VOTER_CHANGES * world.longestGrace().ofAVoterChange())
                        + rest;
            }
            // No rule can tell a reboot from a copy whose original is cut off. So a start waits for the old
            // boot's terms, which a planned restart or a shutdown has made longer than any run.
            for (var former : world.log().newest().evidence().formerOwners()) {
                end = Math.max(end,
                        calm + former.owner().takeoverWait().limit().orElseThrow().toNanos() + rest);
            }
        }
        playUntil(world, end);
        world.atRest();
    }

    private static void playUntil(World world, long end) {
        while (world.agenda().step(end)) {
            world.afterStep();
            if (world.agenda().steps() > MOST_STEPS + world.agenda().now() / NANOS_PER_STEP) {
                throw new Violation("ThereIsAnEnd", world.agenda().steps() + " events");
            }
        }
    }
}
