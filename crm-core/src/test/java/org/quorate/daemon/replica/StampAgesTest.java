package org.quorate.daemon.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.dc.Controller;
import org.quorate.dc.DcEffect;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcState;
import org.quorate.decision.Scheduler;
import org.quorate.membership.Leadership;
import org.quorate.model.Expression;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Stamps;
import org.quorate.state.Story;
import org.quorate.state.ownership.FeatureLevel;

class StampAgesTest {

    /** An author whose clock is so many hours ahead of this node's, and a later step of this node's. */
    private static final String CLOCKS = """
            0, -1
            0, 1
            1, 0
            -1, 0
            1, 1
            """;

    private final Story story = Story.ofMembers(3);
    private Duration passed = Duration.ofMinutes(1);
    private Duration step = Duration.ZERO;
    private final StampAges ages = new StampAges(this::wall, () -> passed.toNanos());

    StampAgesTest() {
        var _ = ages.learned(story.state());
    }

    private Instant wall() {
        return NOON.plus(passed).plus(step);
    }

    private void pass(long seconds, int hoursStepped) {
        passed = passed.plusSeconds(seconds);
        step = step.plusHours(hoursStepped);
    }

    private void commit(int hoursAhead, Function<Instant, Command> make) {
        var command = make.apply(wall().plus(Duration.ofHours(hoursAhead)));
        story.apply(command);
        ages.applied(command, true, story.state());
    }

    private ClusterState dated() {
        return ages.dated(story.state()).state();
    }

    private Command failure(Instant at) {
        var action = story.action(1).id();
        return new Command.ActionResult(action, n("n1"), i(1),
                new OpRecord(action, 1, OpRecord.Status.DONE, at, Duration.ZERO, "", ""), at);
    }

    private Duration ageOfFailure() {
        return Duration.between(dated().resource(r("db")).on(n("n1")).failures().firstEntry().getValue().at(),
                wall());
    }

    private void startFails(int hoursAhead) {
        story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        commit(hoursAhead, this::failure);
    }

    @Test
    void whileTheClocksAgreeDecisionsGetTheStoredState() {
        startFails(0);
        pass(100, 0);

        assertThat(dated()).isSameAs(story.state());
    }

    @ParameterizedTest
    @CsvSource(textBlock = CLOCKS)
    void aFailureExpiresAfterItsTimeout(int hoursAhead, int hoursStepped) {
        story.configure(Story.primitive("db", "failure-timeout", "30s"));
        startFails(hoursAhead);
        story.adopt(Story.fresh(Story.stop("n1", 1, "db")));
        story.ended(1, 0);

        pass(29, hoursStepped);
        assertThat(Scheduler.schedule(dated(), wall()).expired()).isEmpty();
        pass(1, 0);
        assertThat(Scheduler.schedule(dated(), wall()).expired()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aStampAfterAStepHasItsAgeToo(int hours) {
        pass(10, hours);
        startFails(0);

        pass(3, -hours);

        assertThat(ageOfFailure()).hasSeconds(3);
    }

    @ParameterizedTest
    @CsvSource({"-1, 3605", "1, 5"})
    void aReplayedEntryIsAsOldAsItsStampButNotOfTheFuture(int hoursAhead, int age) {
        story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        var replayed = failure(wall().plus(Duration.ofHours(hoursAhead)));
        story.apply(replayed);
        ages.applied(replayed, false, story.state());

        pass(5, 0);

        assertThat(ageOfFailure()).hasSeconds(age);
    }

    @Test
    void theStampsOfTheStateOutlastThoseThatAreForgotten() {
        startFails(1);
        for (int second = 0; second < 3000; second++) {
            pass(1, 0);
            ages.applied(new Command.RaiseLevel(FeatureLevel.NEWEST, wall()), true, story.state());
        }

        assertThat(ageOfFailure()).hasSeconds(3000);
    }

    private void setPing(int hoursAhead, String value) {
        commit(hoursAhead, at -> new Command.SetAttributes("ping" + value, n("n1"), i(1),
                new TreeMap<>(Map.of("ping", value)), Duration.ofSeconds(5), at));
    }

    private String ping(ClusterState state) {
        return Attributes.inForce(state, n("n1"), wall()).getOrDefault("ping", "none");
    }

    @ParameterizedTest
    @CsvSource(textBlock = CLOCKS)
    void aDampenedChangeCountsAfterItsDelay(int hoursAhead, int hoursStepped) {
        setPing(hoursAhead, "100");

        pass(4, hoursStepped);
        assertThat(ping(dated())).isEqualTo("none");
        pass(1, 0);
        assertThat(ping(dated())).isEqualTo("100");
    }

    @Test
    void aStepBackBringsNoOutdatedValueBack() {
        setPing(0, "100");
        pass(60, -1);
        assertThat(ping(dated())).isEqualTo("100");

        setPing(0, "200");

        assertThat(ping(dated())).isEqualTo("200");
    }

    @Test
    void anAttributeThatChoosesParametersHasTheValueThatTheNodesSee() {
        var plain = Story.primitive("db");
        var ruled = new NvSet("", Score.ZERO,
                List.of(new Rule("", Score.ZERO, "", new Expression.Defined("ping"), Extras.NONE)),
                new TreeMap<>(Map.of("port", "81")));
        story.configure(
                new Resource.Primitive(plain.id(), plain.agent(), List.of(ruled), List.of(), List.of()));
        setPing(1, "100");

        pass(10, 0);

        assertThat(ping(dated())).isEqualTo(ping(story.state()));
    }

    /** Commits what a new DC proposes. */
    private void decide() {
        var dc = Controller.step(DcState.initial(n("n1")), new DcEvent.Applied(dated()), wall()).state();
        var leads = Controller.step(dc, new DcEvent.LeadershipChanged(new Leadership.Leads(1)), wall());
        var proposal = Controller.withStoredMoves(leads, story.state()).effects().stream()
                .filter(DcEffect.Propose.class::isInstance).map(DcEffect.Propose.class::cast).findFirst();
        commit(0, _ -> proposal.orElseThrow().command());
    }

    @ParameterizedTest
    @CsvSource(textBlock = CLOCKS)
    void aMoveLastsUntilItsLimit(int hoursAhead, int hoursStepped) {
        commit(hoursAhead, at -> new Command.MoveResource("move", r("db"), n("n2"), at.plusSeconds(60), at));

        pass(59, hoursStepped);
        decide();
        assertThat(story.resource("db").requests()).hasSize(1);
        pass(1, 0);
        story.configure(Story.primitive("other"));
        decide();
        assertThat(story.resource("db").requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void theDcDecidesAgainAfterAStepAndStaysAsLongAsBefore(int hours) {
        var dc = Controller.step(DcState.initial(n("n1")),
                new DcEvent.LeadershipChanged(new Leadership.Leads(1)), wall()).state();
        var stay = Duration.between(wall(), dc.transfers().notBefore());

        pass(0, hours);
        var after = Controller.afterClockStep(dc, ages.dated(story.state()).stepped(), dated());

        assertThat(after.nextLook()).isBefore(wall());
        assertThat(Duration.between(wall(), after.transfers().notBefore())).isEqualTo(stay);
    }

    @Test
    void noTimeOfTheStateIsLeftOut() {
        story.apply(story.edit(Story.property("shutdown-lock", "true")));
        story.configure(Story.primitive("web")).started("n2", 1, "web");
        story.apply(new Command.NodeLeaving(n("n2"), i(1), NOON));
        story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        story.ended(1, 1);
        story.apply(new Command.MoveResource("move", r("db"), n("n1"), NOON.plusSeconds(9), NOON));
        story.apply(Story.lost("n3", 1));
        story.apply(new Command.ConfirmDead("dead", n("n3"), i(1), Story.ORIGIN, NOON));

        var later = Stamps.changed(story.state(), stamp -> stamp.at().plus(Duration.ofDays(1)));

        assertThat(story.state().toString()).contains("Lock[", "Move[", "Failures[", "Fencing[",
                "2026-01-01T");
        assertThat(later.toString())
                .isEqualTo(story.state().toString().replace("2026-01-01T", "2026-01-02T"));
    }
}
