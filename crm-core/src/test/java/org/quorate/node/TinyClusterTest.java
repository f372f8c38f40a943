package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.decision.situation.Rewriting;
import org.quorate.model.Parameter;
import org.quorate.model.edit.ConfigurationEdit.PutResource;
import org.quorate.model.edit.ConfigurationEdit.SetNodeAttribute;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Story;

/** The life of a small cluster, from its first start to the loss of nodes. */
class TinyClusterTest {

    private final TinyCluster cluster = new TinyCluster();

    @BeforeEach
    void aGroupRuns() {
        cluster.until("three members", cluster::areAllMembers);
        cluster.configure(new PutResource(Story.primitive("ip")), new PutResource(Story.primitive("web")),
                new PutResource(Story.group("site", "ip", "web")));
        cluster.until("a start", () -> !owner().isEmpty());
        cluster.pass(Duration.ofSeconds(1));
    }

    /** The node that runs the whole group; empty if there is none. */
    private String owner() {
        return cluster.where("web").equals(cluster.where("ip")) ? cluster.where("web") : "";
    }

    private String other(String node) {
        return List.of("n1", "n2", "n3").stream().filter(name -> !name.equals(node)).findFirst()
                .orElseThrow();
    }

    private void moved(String from) {
        cluster.until("the group elsewhere", () -> !owner().isEmpty() && !owner().equals(from));
    }

    /** Starts an at-least-one resource, and returns its node. */
    private TinyNode startGate() {
        cluster.ask(new Command.TurnOnGraces(cluster.wall()));
        cluster.configure(new PutResource(Story.primitive("gate", "exclusivity", "at-least-one")));
        cluster.pass(Duration.ofSeconds(1));
        return cluster.node(cluster.where("gate"));
    }

    @Test
    void clientsAreCalledOverAsSoonAsANodeReturnsWithASecondInstance() {
        var away = startGate();
        var others = Stream.of("n1", "n2", "n3").map(cluster::node).filter(node -> node != away).toList();
        away.cut();
        cluster.until("a second instance",
                () -> others.stream().anyMatch(node -> node.active().contains(r("gate"))));
        cluster.pass(Duration.ofSeconds(1));

        away.heal();
        cluster.until("an announcement",
                () -> others.stream().anyMatch(node -> node.said.contains("announces gate")));

        assertThat(cluster.state().resource(r("gate")).on(away.name()).activity())
                .as("its stop is not reported yet").isInstanceOf(Activity.Unknown.class);
    }

    @Test
    void aRestartedDaemonCallsNoClientToAnInstanceThatWasReplaced() {
        var away = startGate();
        away.killDaemon();
        cluster.pass(Duration.ofSeconds(3));
        away.said.clear();
        assertThat(away.active()).contains(r("gate"));

        away.startDaemon();
        cluster.until("its instance has stopped", () -> !away.active().contains(r("gate")));

        assertThat(away.said).doesNotContain("announces gate");
    }

    @Test
    void anIdleClusterWritesNothing() {
        var before = cluster.log.size();

        cluster.pass(Duration.ofSeconds(5));

        assertThat(cluster.log).hasSize(before);
    }

    @Test
    void parametersThatAreOnlyWrittenAnotherWayRestartNothing() {
        var web = new Parameter(Story.primitive("web"), "password");
        cluster.configure(new PutResource(web.set("geheim")));
        cluster.pass(Duration.ofSeconds(2));
        var before = cluster.log.size();
        var stash = new PutResource(web.set("sealed:a"));

        var rewritten = ConfigurationEdits.apply(cluster.state().configuration(), List.of(stash));

        assertThat(rewritten).isInstanceOfSatisfying(EditResult.Edited.class,
                edited -> cluster.ask(new Command.EditConfiguration("stash", cluster.wall(), Story.ORIGIN, "",
                        -1, List.of(stash),
                        Rewriting.of(cluster.state(), edited.configuration(), cluster.wall()))));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.log).hasSize(before + 1);
        cluster.configure(new PutResource(web.set("sealed:b")));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.log).as("another value restarts it").hasSizeGreaterThan(before + 2);
    }

    @Test
    void theDcAvoidsTheNodeThatRunsTheService() {
        cluster.pass(Duration.ofSeconds(11));

        assertThat(cluster.leader()).isNotEqualTo(n(owner()));
    }

    @Test
    void aPlannedMoveEndsAndLeavesNothingBehind() {
        var from = owner();
        var to = other(from);

        cluster.ask(new Command.MoveResource("m", r("site"), n(to), cluster.wall().plusSeconds(60),
                cluster.wall()));
        moved(from);
        cluster.pass(Duration.ofSeconds(1));

        assertThat(owner()).isEqualTo(to);
        assertThat(cluster.state().resource(r("site")).requests()).isEmpty();
    }

    @Test
    void standbyMovesTheGroup() {
        var from = owner();

        cluster.configure(new SetNodeAttribute(n(from), "standby", "on"));
        moved(from);
    }

    @Test
    void aServiceThatDiedIsRestartedEachTime() {
        var node = owner();

        for (var time = 0; time < 2; time++) {
            cluster.node(node).kill("web");
            cluster.until("web again", () -> cluster.where("web").equals(node));
            cluster.pass(Duration.ofMillis(200));
        }

        assertThat(owner()).isEqualTo(node);
        assertThat(cluster.state().resource(r("web")).on(n(node)).failures().get("monitor_10000"))
                .satisfies(failures -> assertThat(failures.count()).isEqualTo(2));
    }

    @Test
    void aStartThatFailsIsTriedElsewhere() {
        var from = owner();
        var to = other(from);
        cluster.node(to).fail("start web");

        cluster.ask(new Command.MoveResource("m", r("site"), n(to), cluster.wall().plusSeconds(60),
                cluster.wall()));
        cluster.until("the group on a third node or back", () -> !owner().isEmpty()
                && cluster.state().resource(r("site")).requests().isEmpty());

        assertThat(owner()).isNotEqualTo(to);
    }

    @Test
    void aCrashedNodeIsReplacedAfterTheWait() {
        var from = owner();
        var before = cluster.now();

        cluster.node(from).crash();
        moved(from);

        assertThat(Duration.ofNanos(cluster.now() - before)).isBetween(Duration.ofMillis(500),
                Duration.ofMillis(750));
    }

    @Test
    void aNodeThatComesBackDoesNotTakeTheServiceBack() {
        var from = owner();
        cluster.node(from).crash();
        moved(from);
        var to = owner();

        cluster.node(from).startDaemon();
        cluster.until("the node again", cluster::areAllMembers);
        cluster.pass(Duration.ofSeconds(2));

        assertThat(owner()).isEqualTo(to);
    }

    @Test
    void aCutOffNodeIsolatesItselfBeforeAnotherStarts() {
        var from = owner();

        cluster.node(from).cut();
        cluster.until("the group stopped", () -> cluster.where("web").isEmpty());
        moved(from);

        cluster.node(from).heal();
        cluster.until("the node again", () -> cluster.isMember(from, 2));
        cluster.pass(Duration.ofSeconds(1));
        assertThat(owner()).isNotEqualTo(from);
    }

    @Test
    void aNodeThatWasCutOffForAMomentKeepsEverything() {
        var node = owner();

        cluster.node(node).cut();
        cluster.pass(Duration.ofMillis(200));
        cluster.node(node).heal();
        cluster.pass(Duration.ofSeconds(2));

        assertThat(owner()).isEqualTo(node);
        assertThat(cluster.isMember(node, 1)).isTrue();
    }

    @Test
    void anIdleNodeStaysAMemberThroughABriefPartition() {
        var idle = other(owner());

        cluster.node(idle).cut();
        cluster.pass(Duration.ofMillis(400));
        cluster.node(idle).heal();
        cluster.pass(Duration.ofSeconds(1));

        assertThat(cluster.isMember(idle, 1)).isTrue();
    }

    @Test
    void aNodeThatIsCutOffForShorterThanItTakesToBeDeclaredLostComesBackUnderANewIncarnation() {
        var node = owner();

        cluster.node(node).cut();
        cluster.pass(Duration.ofMillis(400));
        cluster.node(node).heal();
        cluster.until("the group again", () -> !owner().isEmpty() && cluster.isMember(node, 2));
    }

    @Test
    void aRestartedDaemonReattachesItsResources() {
        var node = owner();

        cluster.node(node).killDaemon();
        cluster.pass(Duration.ofMillis(50));
        cluster.node(node).startDaemon();
        cluster.until("a new incarnation", () -> cluster.isMember(node, 2));
        cluster.pass(Duration.ofSeconds(3));

        assertThat(owner()).isEqualTo(node);
        assertThat(cluster.log).filteredOn(Command.ActionResult.class::isInstance).isNotEmpty();
        assertThat(cluster.state().resource(r("web")).owners()).singleElement()
                .satisfies(owner -> assertThat(owner.incarnation().value()).isEqualTo(2));
    }

    @Test
    void theGuardianEndsWhatADeadDaemonLeft() {
        var node = owner();

        cluster.node(node).killDaemon();
        cluster.until("nothing there", () -> cluster.where("web").isEmpty());
        moved(node);
    }

    @Test
    void aNodeLeavesCleanly() {
        var from = owner();

        cluster.node(from).local(new NodeEvent.LeaveAsked());
        moved(from);
        cluster.until("the end of its daemon", () -> cluster.node(from).phase() instanceof Phase.Gone);

        assertThat(cluster.state().nodes().get(n(from)))
                .satisfies(status -> assertThat(status.presence()).isEqualTo(Presence.LEFT));
        cluster.pass(Duration.ofSeconds(1));
        assertThat(owner()).isNotEmpty();
    }
}
