package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulation.scenario.SimulatedCib.DB;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.decision.situation.Rewriting;
import org.quorate.membership.Incarnation;
import org.quorate.model.Parameter;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.simulation.environment.AgentBehaviour.Defect;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Act;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.World;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.Failures;
import org.quorate.state.NodeStatus;
import org.quorate.state.Request;
import org.quorate.state.SameParameters;

/** What a cluster of three does after one ordinary event. Every invariant is checked on the way. */
class EverydayEventsTest {

    private static final ResourceId SHARED = new ResourceId("ip");
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final long MILLISECOND = 1_000_000;

    private final Scenario scenario = Scenario.withFixedVoters(1, ClusterShape.THREE, 0)
            .with(SimulatedCib.WITH_SHARED_ADDRESS).with(FencingSetup.NONE).with(GraceSetup.DEFAULT)
            .with(List.of()).lasting(Duration.ofMinutes(2));
    private final World world = new World(scenario, new Seams(), ScenarioRunner.invariants(),
            Trace.Reader.SOMEBODY);
    private Machine owner;
    private Machine other;

    @BeforeEach
    void bothResourcesRun() {
        world.machines().forEach(Machine::startDaemon);
        pass(Duration.ofSeconds(1));
        world.operator().configure(scenario.edits());
        pass(Duration.ofSeconds(5));
        owner = where(DB).getFirst();
        other = world.machines().stream().filter(machine -> !machine.equals(owner)).findFirst().orElseThrow();
    }

    private List<Machine> where(ResourceId resource) {
        return world.machines().stream().filter(machine -> machine.services().isActive(resource)).toList();
    }

    private ClusterState state() {
        return world.log().newest();
    }

    private long now() {
        return world.agenda().now();
    }

    private long incarnation(Machine machine) {
        return state().incarnation(machine.name()).value();
    }

    private void pass(Duration time) {
        long end = now() + time.toNanos();
        while (world.agenda().step(end)) {
            world.afterStep();
        }
    }

    private void until(String what, BooleanSupplier isSo) {
        long end = now() + LIMIT.toNanos();
        while (!isSo.getAsBoolean()) {
            assertThat(world.agenda().step(end)).as(what).isTrue();
            world.afterStep();
        }
    }

    private void untilItHasMoved() {
        until("db runs elsewhere", () -> !where(DB).isEmpty() && !where(DB).contains(owner));
    }

    private void begin(Trouble trouble) {
        world.troubleMaker().begin(trouble);
    }

    private void cut(Machine machine, long millis) {
        var ways = world.machines().stream().filter(peer -> !peer.equals(machine))
                .flatMap(peer -> Stream.of(new Network.Way(machine.name(), peer.name()),
                        new Network.Way(peer.name(), machine.name())))
                .toList();
        begin(new Trouble.Cut(now(), millis * MILLISECOND, List.of(Network.Kind.values()), ways));
    }

    private long announcements(Predicate<Machine> by) {
        return world.machines().stream().filter(by).mapToLong(machine -> world.trace().lines().stream()
                .filter(line -> line.matches(".* " + machine + " +announces ip")).count()).sum();
    }

    private void edit(String key, Resource resource, List<SameParameters> same) {
        world.excuses().asked();
        world.disturbedUntil(now());
        world.operator().submit(owner.name(), new Command.EditConfiguration(key, owner.clock().wall(),
                new ConfigurationChange.Origin("root", "n1", "test"), "", -1,
                List.of(new ConfigurationEdit.PutResource(resource)), same));
        pass(Duration.ofSeconds(3));
    }

    @Test
    void clientsAreCalledOverAsSoonAsANodeReturnsWithASecondInstance() {
        var away = where(SHARED).getFirst();
        cut(away, 3000);
        until("a second instance", () -> where(SHARED).size() == 2);
        pass(Duration.ofSeconds(1));
        long before = announcements(machine -> !machine.equals(away));

        until("an announcement", () -> announcements(machine -> !machine.equals(away)) > before);

        assertThat(state().resource(SHARED).on(away.name()).activity()).as("its stop is not reported yet")
                .isInstanceOf(Activity.Unknown.class);
    }

    @Test
    void aRestartedDaemonCallsNoClientToAnInstanceThatWasReplaced() {
        var away = where(SHARED).getFirst();
        long before = announcements(away::equals);
        begin(new Trouble.DaemonKilled(now(), 3000 * MILLISECOND, away.name()));
        until("a second instance", () -> where(SHARED).size() == 2);

        until("its instance has stopped", () -> !where(SHARED).contains(away));

        assertThat(announcements(away::equals)).isEqualTo(before);
    }

    @Test
    void anIdleClusterWritesNothing() {
        var before = state();

        pass(Duration.ofSeconds(5));

        assertThat(state()).isEqualTo(before);
    }

    @Test
    void parametersThatAreOnlyWrittenAnotherWayRestartNothing() {
        var password = new Parameter(state().configuration().primitive(DB).orElseThrow(), "password");
        edit("clear", password.set("geheim"), List.of());
        long before = state().progress().transition().id();
        var sealed = (EditResult.Edited) ConfigurationEdits.apply(state().configuration(),
                List.of(new ConfigurationEdit.PutResource(password.set("sealed:a"))));

        edit("sealed", password.set("sealed:a"),
                Rewriting.of(state(), sealed.configuration(), owner.clock().wall()));
        assertThat(state().progress().transition().id()).isEqualTo(before);

        edit("another", password.set("sealed:b"), List.of());
        assertThat(state().progress().transition().id()).isGreaterThan(before);
    }

    @Test
    void theDcAvoidsTheNodeThatRunsTheService() {
        pass(Duration.ofSeconds(11));

        assertThat(world.machines()).filteredOn(Machine::leads).singleElement().isNotEqualTo(owner);
    }

    @Test
    void aPlannedMoveEndsAndLeavesOnlyAStay() {
        begin(new Trouble.Operation(now(), Act.MOVE, other.name()));
        pass(Duration.ofSeconds(2));

        assertThat(where(DB)).containsExactly(other);
        assertThat(state().resource(DB).requests()).singleElement().isInstanceOf(Request.Stay.class);
    }

    @Test
    void standbyMovesTheService() {
        begin(new Trouble.Operation(now(), Act.STANDBY, owner.name()));

        untilItHasMoved();
    }

    @Test
    void aServiceThatDiedIsRestartedEachTime() {
        for (int time = 0; time < 2; time++) {
            begin(new Trouble.ServicesDie(now(), owner.name()));
            until("db again", () -> where(DB).contains(owner));
            pass(Duration.ofSeconds(1));
        }

        assertThat(state().resource(DB).on(owner.name()).failures()).extractingByKey("monitor_1000")
                .returns(2, Failures::count);
    }

    @Test
    void aStartThatFailsIsTriedElsewhere() {
        other.behaviour().add(Defect.FAILS);
        begin(new Trouble.Operation(now(), Act.MOVE, other.name()));
        until("a failure", () -> !state().resource(DB).on(other.name()).failures().isEmpty());
        other.behaviour().remove(Defect.FAILS);

        until("db runs again", () -> !where(DB).isEmpty() && !where(DB).contains(other));

        assertThat(state().resource(DB).requests()).isEmpty();
    }

    @Test
    void aCrashedNodeIsReplacedAfterTheWait() {
        long before = now();

        begin(new Trouble.PowerLoss(now(), LONG.toNanos(), owner.name()));
        untilItHasMoved();

        assertThat(Duration.ofNanos(now() - before)).isBetween(Duration.ofMillis(400),
                Duration.ofMillis(750));
    }

    @Test
    void aNodeThatComesBackDoesNotTakeTheServiceBack() {
        begin(new Trouble.PowerLoss(now(), 2000 * MILLISECOND, owner.name()));
        untilItHasMoved();
        var next = where(DB);

        until("the node again", () -> incarnation(owner) == 2);
        pass(Duration.ofSeconds(2));

        assertThat(where(DB)).isEqualTo(next);
    }

    @Test
    void aCutOffNodeTakesItsServiceDownBeforeAnotherStartsIt() {
        cut(owner, 2000);
        until("db runs nowhere", () -> where(DB).isEmpty());
        untilItHasMoved();

        until("the node again", () -> incarnation(owner) == 2);
        pass(Duration.ofSeconds(1));

        assertThat(where(DB)).hasSize(1).doesNotContain(owner);
    }

    @Test
    void aNodeThatWasCutOffForAMomentKeepsEverything() {
        long changes = world.changes();

        cut(owner, 90);
        pass(Duration.ofSeconds(2));

        assertThat(world.changes()).isEqualTo(changes);
        assertThat(incarnation(owner)).isOne();
    }

    @Test
    void aNodeThatLosesOnlyItsLeaseResumesItsServiceAsTheSameMember() {
        cut(owner, 310);
        until("a pause", () -> owner.services().isFrozen(DB));

        pass(Duration.ofSeconds(2));

        assertThat(where(DB)).containsExactly(owner);
        assertThat(incarnation(owner)).isOne();
    }

    @Test
    void anIdleNodeStaysAMemberThroughABriefPartition() {
        cut(other, 310);
        pass(Duration.ofSeconds(2));

        assertThat(state().nodes().values()).allMatch(NodeStatus::isMember);
        assertThat(incarnation(other)).isOne();
    }

    @Test
    void aRestartedDaemonReattachesItsResources() {
        long changes = world.changes();

        begin(new Trouble.Restart(now(), owner.name()));
        until("a new incarnation", () -> incarnation(owner) == 2);
        pass(Duration.ofSeconds(3));

        assertThat(world.changes()).isEqualTo(changes);
        assertThat(state().resource(DB).owners()).singleElement()
                .matches(one -> one.is(owner.name(), new Incarnation(2)));
    }

    @Test
    void theGuardianEndsWhatADeadDaemonLeft() {
        begin(new Trouble.DaemonKilled(now(), LONG.toNanos(), owner.name()));

        until("db runs nowhere", () -> where(DB).isEmpty());
        untilItHasMoved();
    }

    @Test
    void aNodeLeavesCleanly() {
        begin(new Trouble.Leave(now(), owner.name()));
        untilItHasMoved();

        until("the end of its daemon", () -> owner.daemon() == null);

        assertThat(state().nodes()).extractingByKey(owner.name()).returns(NodeStatus.Presence.LEFT,
                NodeStatus::presence);
    }
}
