package org.quorate.decision.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.membership.Timings;
import org.quorate.model.Constraint;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.Simulation;
import org.quorate.policy.play.WhatIf;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.DrillFault;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.Story;
import org.quorate.state.Voter;

class RehearsalTest {

    private static final Resource.Primitive DISK = primitive("disk", "ocf:heartbeat:Filesystem", Map.of(),
            Map.of());
    private static final Resource.Primitive DEVICE = primitive("power", "stonith:fence_ipmilan", Map.of(),
            Map.of());

    private static List<Voter> voters(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Voter(n("n" + number), NodeStatus.Kind.NODE, 1, "h:" + number,
                        List.of("h:9")))
                .toList();
    }

    /** A cluster at rest, in which all of these resources prefer n1. */
    static ClusterState running(int nodes, Resource.Primitive... more) {
        var story = Story.ofMembers(nodes).configure(more);
        story.apply(new Command.FormPair(voters(nodes), NOON));
        story.state().configuration().primitives().forEach(one -> story.apply(story.edit(
                new ConfigurationEdit.PutConstraint(new Constraint.Location(r(one.id() + "-home"), one.id(),
                        new Constraint.Preference.OfNode(n("n1"), new Score(10)))))));
        var rehearsal = new Rehearsal(story.state(), NOON, List.of());
        rehearsal.settle();
        return rehearsal.state();
    }

    private static Simulation suppose(ClusterState state, List<Failure> failures, WhatIf... changes) {
        var rehearsal = new Rehearsal(state, NOON, failures);
        var suppositions = new Suppositions(rehearsal, voters(state.nodes().size()));
        var warnings = suppositions.play(List.of(changes));
        return RehearsedSimulation.of(state, new RehearsedSimulation.Ending(rehearsal, warnings,
                suppositions.lacksQuorum(), new Cib(Element.of("cib"))));
    }

    private static List<String> changes(ClusterState state, WhatIf... changes) {
        return words(suppose(state, List.of(), changes));
    }

    private static List<String> words(Simulation simulation) {
        return simulation.plan().changes().stream().map(change -> Stream
                .of(change.verb(), change.resource(), change.from().node(), change.to().node())
                .filter(word -> !word.isEmpty()).collect(Collectors.joining(" "))).toList();
    }

    @Test
    void aClusterAtRestDoesNothing() {
        assertThat(changes(running(3))).isEmpty();
    }

    @Test
    void aRequestedMoveLasts() {
        var rehearsal = new Rehearsal(running(3), NOON, List.of());
        rehearsal.apply(new Command.MoveResource("k", r("db"), n("n2"), NOON.plusSeconds(600), NOON));
        rehearsal.settle();

        assertThat(changes(rehearsal.state())).isEmpty();
    }

    @Test
    void aLostNodesDiskWaitsForAProof() {
        var simulation = suppose(running(3, DISK), List.of(), new WhatIf.NodeLost("n1"));

        assertThat(words(simulation)).containsExactly("Start db n2");
        assertThat(simulation.plan().warnings()).singleElement().asString()
                .startsWith("disk is not recovered: node n1 is lost and may still run "
                        + "it")
                .contains("confirm-dead");
    }

    @Test
    void aFenceDeviceIsThatProof() {
        assertThat(changes(running(3, DISK, DEVICE), new WhatIf.NodeLost("n1"))).startsWith("Fence n1")
                .anyMatch(change -> change.startsWith("Start disk"));
    }

    @Test
    void aNodeThatShutsDownHandsEverythingOver() {
        assertThat(changes(running(3, DISK), new WhatIf.NodeDown("n1"))).hasSize(2)
                .allMatch(change -> change.matches("Move \\w+ n1 n[23]"));
    }

    @Test
    void aFailedStartIsFollowedToItsRecovery() {
        var simulation = suppose(running(3), List.of(new Failure("db", "start", 0, "n2", 1)),
                new WhatIf.NodeStandby("n1"));

        assertThat(simulation.after().resources().get("db")).containsOnlyKeys("n3");
    }

    @Test
    void aFailureIsRecoveredInPlace() {
        assertThat(changes(running(3), new WhatIf.ResourceFailed("db"))).containsExactly("Recover db n1 n1");
    }

    @Test
    void aFailureIsNotNoticedIfTheMonitorIsTurnedOff() {
        var off = new Operation("monitor", new TreeMap<>(Map.of("interval", "10s", "enabled", "false")),
                NvSet.of(Map.of()));
        var simulation = suppose(running(3, DISK.withOperations(List.of(off))), List.of(),
                new WhatIf.ResourceFailed("disk"));

        assertThat(words(simulation)).isEmpty();
        assertThat(simulation.plan().warnings()).singleElement().asString().contains("has no monitor");
    }

    @Test
    void withoutAMajorityNothingMoves() {
        assertThat(changes(running(3), new WhatIf.NodeLost("n2"), new WhatIf.NodeLost("n3")))
                .containsExactly("Stop db n1");
    }

    @Test
    void aPairNeedsADeviceForData() {
        assertThat(changes(running(2), new WhatIf.NodeLost("n1"))).isEmpty();
        assertThat(changes(running(2, DEVICE), new WhatIf.NodeLost("n1"))).contains("Fence n1", "Start db "
                + "n2");
    }

    @Test
    void aPairServesAnAddressWithoutOne() {
        assertThat(changes(running(2, primitive("vip", "exclusivity", "at-least-one")),
                new WhatIf.NodeLost("n1")))
                .containsExactly("Start vip n2");
    }

    private static List<Boolean> staysDown(ClusterState state, Loss... losses) {
        return untimed(state, NOON).after(List.of(losses)).stream()
                .filter(fate -> fate.service().equals(DISK.id())).map(Fate::isDown).toList();
    }

    @Test
    void dataSurvivesANodeOnlyWithAWorkingFenceDevice() {
        var node = new Loss.Node(n("n1"));

        assertThat(staysDown(running(3, DISK, DEVICE), node)).containsExactly(false);
        assertThat(staysDown(running(3, DISK), node)).containsExactly(true);
        assertThat(staysDown(running(3, DISK, DEVICE), node, new Loss.Device(DEVICE.id())))
                .containsExactly(true);
        assertThat(staysDown(running(3, DISK, DEVICE), new Loss.Device(DEVICE.id()))).containsExactly(false);
    }

    @Test
    void nothingSurvivesTheMajorityButAllSurvivesALink() {
        var state = running(3, DISK, DEVICE);

        assertThat(staysDown(state, new Loss.Node(n("n2")), new Loss.Node(n("n3")))).containsExactly(true);
        assertThat(staysDown(state, new Loss.Link(n("n1"), n("n2")))).containsExactly(false);
    }

    @Test
    void theClientsOfAKilledInstanceWaitForItsRestart() {
        var survival = survivalOf("primitive web ocf:quorate:Dummy op monitor interval=1s\nclone webs web");

        var outages = DrillForecast.ofService(survival, r("web"), n("n2")).orElseThrow().outages();

        assertThat(outages).containsOnlyKeys(r("webs"));
        assertThat(outages.get(r("webs"))).isPositive();
    }

    private static Survival survivalOf(String configuration) {
        var rehearsal = new Rehearsal(running(3), NOON, List.of());
        rehearsal.apply(new Command.EditConfiguration("edit", NOON, Story.ORIGIN, "", -1,
                CrmLanguage.parse(configuration, AgentKnowledge.NONE).edits()));
        rehearsal.settle();
        return new Survival(rehearsal.state(), NOON, voters(3), _ -> Optional.of(Duration.ofSeconds(1)),
                Optional.empty());
    }

    static Survival untimed(ClusterState state, Instant at) {
        return new Survival(state, at, voters(state.nodes().size()), _ -> Optional.empty(), Optional.empty());
    }

    @Test
    void anAtLeastOneServiceServesOnWhileItsNodeIsSilent() {
        var state = survivalOf("primitive web ocf:quorate:Dummy meta exclusivity=at-least-one\n"
                + "location home web 10: n1").state();
        var survival = untimed(started(state, "n1", NOON.plusSeconds(60), Duration.ofSeconds(1)), NOON);

        var forecast = DrillForecast.ofNode(survival, DrillFault.SILENCE, n("n1"));

        var web = forecast.fates().stream().filter(fate -> fate.service().equals(r("web"))).findFirst();
        assertThat(web.flatMap(Fate::back).orElseThrow().after())
                .isGreaterThanOrEqualTo(Duration.ofMillis(1500));
        assertThat(forecast.outages()).containsEntry(r("web"), Duration.ZERO);
    }

    @Test
    void anOperationTakesAsLongAsItLastDidOnAnyNode() {
        var state = survivalOf("primitive web ocf:quorate:Dummy op monitor interval=1s\nclone webs web")
                .state();
        state = started(state, "n1", NOON.plusSeconds(1), Duration.ofSeconds(9));
        state = started(state, "n3", NOON.plusSeconds(2), Duration.ofSeconds(3));
        var survival = untimed(state, NOON.plusSeconds(3));

        var outages = DrillForecast.ofService(survival, r("web"), n("n2")).orElseThrow().outages();

        assertThat(outages.get(r("webs"))).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
    }

    @Test
    void aServiceMayAnswerAtAnyTimeOfItsLastStartOrTakeTwiceAsLong() {
        var state = survivalOf("primitive web ocf:quorate:Dummy\nlocation at web 10: n2").state();
        state = started(state, "n2", NOON.plusSeconds(1), Duration.ofSeconds(8));

        var back = untimed(state, NOON).after(List.of(new Loss.Node(n("n2")))).stream()
                .filter(fate -> fate.service().equals(r("web"))).findFirst().flatMap(Fate::back)
                .orElseThrow();

        assertThat(List.of(back.sooner(), back.later()))
                .containsOnly(Timings.DEFAULT.heartbeatPeriod().plusSeconds(8));
    }

    private static ClusterState started(ClusterState state, String node, Instant at, Duration took) {
        var web = state.resource(r("web"));
        var known = web.on(n(node));
        var start = Objects.requireNonNull(known.operations().get("start_0"));
        return state.with(r("web"), web.with(n(node), known.withOperation("start_0",
                new OpRecord(start.action(), 0, start.status(), at, took, "", start.digest()))));
    }

    @Test
    void aKilledDaemonInterruptsADiskOnlyIfItComesBackLate() {
        var survival = untimed(running(3, DISK, DEVICE), NOON);

        var forecast = DrillForecast.ofNode(survival, DrillFault.DAEMON, n("n1"));

        assertThat(forecast.outages()).containsOnlyKeys(r("db"));
        assertThat(forecast.ifLate(survival, n("n1"))).containsOnlyKeys(DISK.id());
    }

    @Test
    void instantAgentsLeaveOnlyTheReactionThatTheClusterHasShown() {
        var survival = survivalOf("primitive web ocf:quorate:Dummy op monitor interval=1s\n"
                + "primitive more ocf:quorate:Dummy\ngroup both web more\nlocation here both inf: n2");
        var instant = new Survival(survival.state(), NOON, voters(3), _ -> Optional.empty(),
                Optional.of(Duration.ofMillis(70)));

        assertThat(DrillForecast.ofService(instant, r("web"), n("n2")).orElseThrow().outages())
                .containsEntry(r("both"), Duration.ofMillis(70));
    }

    @Test
    void aRestartWaitsForItsNotifications() {
        var outages = Stream.of(false, true)
                .map(notifies -> survivalOf("primitive web ocf:quorate:Dummy op monitor interval=1s\n"
                        + "clone webs web meta notify=" + notifies))
                .map(survival -> DrillForecast.ofService(survival, r("web"), n("n2")).orElseThrow().outages()
                        .getOrDefault(r("webs"), Duration.ZERO))
                .toList();

        assertThat(outages.getLast()).isGreaterThan(outages.getFirst());
    }

    @Test
    void aFencingLevelFailsWithAnyOfItsDevices() {
        var second = primitive("second", "stonith:fence_ipmilan", Map.of(), Map.of());
        var rehearsal = new Rehearsal(running(3, DISK, DEVICE, second), NOON, List.of());
        rehearsal.apply(new Command.EditConfiguration("levels", NOON, Story.ORIGIN, "", -1,
                CrmLanguage.parse("fencing_topology n1: power,second", AgentKnowledge.NONE).edits()));

        assertThat(staysDown(rehearsal.state(), new Loss.Node(n("n1")))).containsExactly(false);
        assertThat(staysDown(rehearsal.state(), new Loss.Node(n("n1")), new Loss.Device(second.id())))
                .containsExactly(true);
    }
}
