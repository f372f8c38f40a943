package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.group;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.decision.Scheduler;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Story;
import org.quorate.state.Terms;
import org.quorate.state.Wait;
import org.quorate.state.work.Work;

/** The terms of owners in a cluster with graces, and what the DC does within a grace. */
class GracesTest {

    private static final Duration PLAIN = Duration.ofMillis(515);

    private final Story story = Story.ofMembers(3);

    private PossibleOwner owner(String resource) {
        return story.resource(resource).owners().getFirst();
    }

    private Terms terms(String resource) {
        return owner(resource).terms().newest().orElseThrow();
    }

    private void set(String name, String value) {
        story.apply(story.edit(property(name, value)));
    }

    private void confirm(long basedOn, ResourceId... unguarded) {
        story.apply(new Command.TermsTaken(n("n1"), i(1), basedOn, List.of(unguarded), NOON));
    }

    private long index() {
        return story.state().position().index();
    }

    @ParameterizedTest
    @CsvSource({"priority, 0, PAUSE, 0, 515", "grace, 5s, PAUSE, 5, 5665",
            "on-lease-loss, stop, STOP, 0, 515",
            "isolation, fence, FENCING, 5, -1", "is-managed, false, UNMANAGED, 5, -1",
            "exclusivity, at-least-one, KEEP, 0, -1", "allow-migrate, true, STOP, 0, 515"})
    void theTermsFollowTheResource(String name, String value, Guard guard, int grace, int waitMs) {
        story.configure(primitive("db", name, value)).started("n1", 1, "db");

        assertThat(terms("db")).isEqualTo(new Terms(guard, Duration.ofSeconds(grace), Duration.ZERO,
                waitMs < 0 ? Wait.endless() : Wait.of(Duration.ofMillis(waitMs))));
        assertThat(TermsChanges.awaited(story.state())).isEmpty();
    }

    @Test
    void aWatchdogGetsItsTimeWhateverTheFailureDetection() {
        story.apply(joined("n1", 2, new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                FeatureLevel.NEWEST, Boot.UNKNOWN, Duration.ofMillis(2500))));

        story.configure(primitive("db", "isolation", "fence")).started("n1", 2, "db");

        assertThat(terms("db"))
                .isEqualTo(new Terms(Guard.WATCHDOG, Duration.ofSeconds(5), Duration.ofSeconds(5),
                        Wait.of(Duration.ofMillis(13_390))));
    }

    @Test
    void aNodeThatFencingLeavesRunningIsolatesItself() {
        story.configure(primitive("db", "isolation", "fence"), device("fence_scsi")).started("n1", 1, "db");

        assertThat(terms("db").guard()).isEqualTo(Guard.STOP);
    }

    @Test
    void aGroupSharesTheLongestTermsAndUngroupingAloneShortensNothing() {
        story.configure(primitive("disk", "isolation", "fence"), group("all", "disk", "db")).started("n1", 1,
                "db");
        assertThat(terms("db").guard()).isEqualTo(Guard.FENCING);

        story.configure(group("all", "disk"));

        assertThat(terms("db").guard()).isEqualTo(Guard.PAUSE);
        assertThat(owner("db").requiresFencing()).isTrue();
    }

    @Test
    void termsShrinkWithAConfirmationThatIsUpToDate() {
        story.started("n1", 1, "db");
        set("maintenance-mode", "true");
        set("maintenance-mode", "false");
        long stale = index();
        set("maintenance-mode", "true");
        set("maintenance-mode", "false");

        confirm(stale);
        assertThat(owner("db").requiresFencing()).isTrue();
        confirm(index());

        assertThat(owner("db").takeoverWait().limit().orElseThrow()).isEqualTo(PLAIN);
    }

    @Test
    void theTermsOfALostOwnerStayAsTheyAre() {
        story.started("n1", 1, "db").apply(lost("n1", 1));

        story.configure(primitive("db", "grace", "1min"));

        assertThat(terms("db").grace()).isZero();
        assertThat(owner("db").takeoverWait().limit().orElseThrow()).isEqualTo(PLAIN);
    }

    @Test
    void anInstanceThatEscapesTheGuardianNeedsFencing() {
        story.started("n1", 1, "db");

        confirm(0, r("db"));

        assertThat(terms("db").guard()).isEqualTo(Guard.FENCING);
        assertThat(owner("db").requiresFencing()).isTrue();
    }

    @Test
    void whatIsFoundRunningNeedsFencingUntilItsNodeHasConfirmedTerms() {
        story.adopt(fresh(probe("n1", 1, "db")));
        story.ended(1, 0);
        confirm(index());
        assertThat(owner("db").requiresFencing()).isTrue();

        confirm(index());

        assertThat(owner("db").takeoverWait().limit().orElseThrow()).isEqualTo(PLAIN);
    }

    @Test
    void aRestartWithNoVoterToSpareLengthensTheTermsOfTheOthers() {
        story.started("n1", 1, "db").apply(lost("n3", 1));

        story.apply(new Command.NodeRestarting(n("n2"), i(1), Command.NodeRestarting.WINDOW, NOON));

        assertThat(terms("db").grace()).isEqualTo(Duration.ofSeconds(60));
        assertThat(terms("db").stopTime()).isEqualTo(Story.TIMEOUT);
        assertThat(TermsChanges.awaited(story.state())).containsExactly(n("n1"));
    }

    @Test
    void nothingIsGivenBackOnceAFencingWasAdopted() {
        story.configure(primitive("db", "isolation", "fence")).started("n1", 1, "db").apply(lost("n1", 1));
        story.adopt(fresh(Story.fence("n1", 1, "n2")));
        story.ended(1, 1);
        story.apply(joined("n1", 2, Story.TRAITS));

        story.adopt(fresh(probe("n1", 2, "db")));
        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isInstanceOf(Activity.Failing.class);
        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).as("to a later probe").isFalse();
    }

    @Test
    void anAddressMovesAtOnceAndTheDataAfterItsGrace() {
        story.configure(primitive("db", "isolation", "fence"), primitive("ip"), device("fence_ipmilan"));
        settleOnN1("db", "ip");
        story.apply(lost("n1", 1));

        assertThat(planned()).contains("start ip").doesNotContain("start db", "fence n1");
        story.apply(new Command.SilenceNoted(n("n1"), story.node("n1").changedAt(), Graces.DEFAULT, NOON));

        assertThat(planned()).contains("fence n1", "start db");
    }

    @Test
    void aDependentElsewhereRunsOnWithinTheGrace() {
        story.configure(primitive("db", "grace", "5s"), primitive("web"));
        story.apply(story.edit(new ConfigurationEdit.PutConstraint(
                new Constraint.Order(r("first"), Constraint.Kind.MANDATORY,
                        new ResourceAction(r("db"), OrderedAction.START),
                        new ResourceAction(r("web"), OrderedAction.START),
                        Constraint.Symmetry.SYMMETRICAL))));
        settleOnN1("db");
        story.started("n2", 1, "web").apply(lost("n1", 1));

        assertThat(planned()).doesNotContain("stop web", "start db");
    }

    @Test
    void noNodeIsFencedInMaintenance() {
        story.configure(primitive("db", "isolation", "fence"), device("fence_ipmilan"));
        settleOnN1("db");
        set("maintenance-mode", "true");
        story.apply(lost("n1", 1));

        story.apply(new Command.SilenceNoted(n("n1"), story.node("n1").changedAt(), Graces.DEFAULT, NOON));

        assertThat(planned()).doesNotContain("fence n1");
    }

    @Test
    void noNodeIsFencedForWhatMustRunWithAnUnmanagedResource() {
        story.configure(primitive("db", "is-managed", "false"), primitive("ip"), group("all", "ip", "db"),
                device("fence_ipmilan"));
        settleOnN1("ip", "db");
        story.apply(lost("n1", 1));
        story.apply(new Command.SilenceNoted(n("n1"), story.node("n1").changedAt(), Graces.DEFAULT, NOON));
        assertThat(planned()).doesNotContain("fence n1");

        story.configure(primitive("db"));

        assertThat(planned()).contains("fence n1");
    }

    @Test
    void aDependentRunsOnUntilTheProbeOfAnUnmanagedResourceIsIn() {
        story.configure(primitive("db", "is-managed", "false"), primitive("web"), group("all", "db", "web"));
        settleOnN1("db", "web");

        story.apply(new Command.Forget("again", Command.What.REFRESH, List.of(r("db")), List.of(), NOON));

        assertThat(planned()).contains("monitor db").doesNotContain("stop web");
    }

    private void settleOnN1(String... running) {
        for (var primitive : story.state().configuration().primitives()) {
            for (var node : List.of("n1", "n2", "n3")) {
                story.adopt(fresh(probe(node, 1, primitive.id().value())));
                story.ended(1, 7);
            }
        }
        List.of(running).forEach(resource -> story.started("n1", 1, resource));
    }

    private List<String> planned() {
        return Scheduler.schedule(story.state(), NOON).transition().actions().stream()
                .map(action -> switch (action.work()) {
                    case Work.Run run -> run.task().word() + " " + run.resource();
                    case Work.Fence fence -> "fence " + fence.target();
                    case Work.Cancel cancel -> "cancel " + cancel.resource();
                }).toList();
    }

    private static Resource.Primitive device(String agent) {
        return new Resource.Primitive(r("fencer"), AgentName.parse("stonith:" + agent).orElseThrow(),
                List.of(),
                List.of(), List.of());
    }
}
