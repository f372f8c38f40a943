package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.decision.LiveStory.NODES;
import static org.quorate.decision.LiveStory.prefers;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.control.DecisionViews;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Expression;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Run;

/** A new resource is placed after the probes and first checks that decide its place. */
class PlacedOnceTest {

    private final LiveStory live = new LiveStory();

    private static Resource.Primitive ofAgent(String id, String type, Map<String, String> parameters) {
        return new Resource.Primitive(r(id), new AgentName("ocf", "quorate", type),
                List.of(NvSet.of(parameters)), List.of(), Story.primitive(id).operations());
    }

    private static Constraint rule(String resource, Score score, Expression test) {
        return new Constraint.Location(r(resource + "-rule"), r(resource),
                new Preference.ByRules(List.of(new Rule("", score, "", test))));
    }

    private static Expression is(String attribute, String value) {
        return new Expression.Compare(attribute, Expression.Comparison.EQ, Expression.ValueType.DEFAULT,
                value);
    }

    private static Constraint colocation(Score score, String dependent, String primary) {
        return new Constraint.Colocation(r(dependent + "-with-" + primary), score,
                new ResourceRole(r(dependent), Role.STARTED), new ResourceRole(r(primary), Role.STARTED));
    }

    /** The address prefers n1, then n2, but above all a node where the attribute {@code ok} is 1. */
    private void loadAddressWith(Resource.Primitive setter, Object... more) {
        var objects = new ArrayList<Object>(List.of(setter, Story.clone("checks", setter.id().value()),
                Story.primitive("vip"), prefers("vip", "n1", 100), prefers("vip", "n2", 50),
                rule("vip", new Score(1000), is("ok", "1"))));
        objects.addAll(List.of(more));
        live.load(objects);
    }

    private void loadCheckedAddress(Object... more) {
        loadAddressWith(ofAgent("ok", "Check", Map.of()), more);
    }

    private static Predicate<Run> exceptStartOf(String resource, String node) {
        return run -> !(run.isStart() && run.resource().equals(r(resource)) && run.node().equals(n(node)));
    }

    private void report(String node, String value) {
        live.set(node, "ok", value, Duration.ZERO);
    }

    private void settleOnN1() {
        loadCheckedAddress();
        NODES.forEach(node -> report(node, "1"));
        live.finish();
        live.now = live.now.plusSeconds(5);
        live.changes.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Check", "ping", "SomeonesOwn"})
    void waitsForTheFirstValueOfEveryNode(String agent) {
        loadAddressWith(
                ofAgent("setter", agent, agent.equals("SomeonesOwn") ? Map.of() : Map.of("name", "ok")));
        report("n2", "1");
        report("n3", "1");
        live.finish(exceptStartOf("setter", "n1"));

        report("n1", "1");
        live.finish();

        assertThat(live.changesOf("vip")).containsExactly("start vip n1");
    }

    @Test
    void waitsUntilDampenedFirstValuesAreInForce() {
        loadAddressWith(ofAgent("setter", "ping", Map.of("name", "ok")));
        NODES.forEach(node -> live.set(node, "ok", node.equals("n1") ? "0" : "1", Duration.ofSeconds(5)));
        live.finish();
        live.now = live.now.plusSeconds(4);
        live.finish();

        assertThat(DecisionViews.of(live.story.state(), live.decide()).actionsToCome()).isPositive();
        live.now = live.now.plusSeconds(1);
        live.finish();
        assertThat(live.changesOf("vip")).containsExactly("start vip n2");
    }

    @Test
    void waitsForHealthAttributes() {
        live.load(List.of(Story.property("node-health-strategy", "migrate-on-red"),
                ofAgent("cpu", "HealthCPU", Map.of()),
                Story.clone("cpus", "cpu", "allow-unhealthy-nodes", "true"),
                Story.primitive("vip"), prefers("vip", "n1", 100), prefers("vip", "n2", 50)));
        live.finish();

        NODES.forEach(
                node -> live.set(node, "#health-cpu", node.equals("n1") ? "red" : "green", Duration.ZERO));
        live.finish();

        assertThat(live.changesOf("vip")).containsExactly("start vip n2");
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "0, stop vip n1"})
    void aRunningResourceWaitsForANewCheckBeforeItIsStopped(String value, String change) {
        live.load(List.of(Story.primitive("vip"), prefers("vip", "n1", 100)));
        live.finish();
        live.changes.clear();

        live.load(List.of(ofAgent("ok", "Check", Map.of()), Story.clone("checks", "ok"),
                rule("vip", Score.MINUS_INFINITY, new Expression.Combined(Expression.Junction.OR,
                        List.of(new Expression.NotDefined("ok"), is("ok", "0"))))));
        live.finish();
        assertThat(live.changesOf("vip")).isEmpty();
        NODES.forEach(node -> report(node, value));
        live.finish();

        assertThat(String.join(", ", live.changesOf("vip"))).isEqualTo(change);
    }

    @Test
    void aCloneWaitsForTheCheckThatBansIt() {
        live.load(
                List.of(ofAgent("ok", "Check", Map.of()), Story.clone("checks", "ok"), Story.primitive("web"),
                        Story.clone("webs", "web"), rule("webs", Score.MINUS_INFINITY, is("ok", "0"))));
        live.finish();

        NODES.forEach(node -> report(node, node.equals("n2") ? "1" : "0"));
        live.finish();

        assertThat(live.changesOf("web")).containsExactly("start web n2");
    }

    @Test
    void explainsTheWaitAndEndsItAfterThirtySeconds() {
        loadCheckedAddress();
        report("n2", "1");
        report("n3", "1");
        live.finish(exceptStartOf("ok", "n1"));

        assertThat(Explain.why(live.story.state(), live.now, r("vip")).orElseThrow().lines()).contains(
                "held back: ok has not yet set the attribute ok on n1, which decides the place"
                        + " -> wait for that, at most 30 s");
        assertThat(live.decide().nextLook()).isBefore(live.now.plusSeconds(1));
        live.now = live.now.plusSeconds(30);
        live.finish(exceptStartOf("ok", "n1"));
        assertThat(live.changesOf("vip")).containsExactly("start vip n2");
    }

    @Test
    void aResourceThatNoCheckPlacesStartsAtOnce() {
        loadCheckedAddress(Story.primitive("other"));

        live.finish(exceptStartOf("ok", "n1"));

        assertThat(live.changesOf("other")).hasSize(1);
        assertThat(live.changesOf("vip")).isEmpty();
    }

    @Test
    void doesNotWaitForACheckThatWaitsForTheResource() {
        loadCheckedAddress(colocation(Score.INFINITY, "checks", "vip"));

        live.finish();

        assertThat(live.changesOf("vip")).containsExactly("start vip n1");
    }

    @Test
    void doesNotMoveBackToANodeBeforeItsFirstCheck() {
        live.load(
                List.of(ofAgent("ok", "Check", Map.of()), Story.clone("checks", "ok"), Story.primitive("vip"),
                        prefers("vip", "n1", 100), prefers("vip", "n2", 50),
                        rule("vip", Score.MINUS_INFINITY, is("ok", "0"))));
        NODES.forEach(node -> report(node, node.equals("n1") ? "0" : "1"));
        live.finish();
        live.now = live.now.plusSeconds(600);

        live.apply(new Command.NodeJoined(n("n1"), Story.i(2), "again", Story.TRAITS, live.now));
        live.finish(exceptStartOf("ok", "n1"));
        report("n1", "0");
        live.finish();

        assertThat(live.changesOf("vip")).containsExactly("start vip n2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecoveryFromANodesLossWaitsForNoCheck(boolean isConfirmedDead) {
        settleOnN1();
        live.load(List.of(ofAgent("new", "Check", Map.of()), Story.clone("new-checks", "new"),
                rule("vip", new Score(1000), is("new", "1"))));
        live.finish(Run::isProbe);

        live.apply(new Command.NodeLost(n("n1"), Story.i(1), "silent", live.now));
        if (isConfirmedDead) {
            live.apply(new Command.ConfirmDead("dead", n("n1"), Story.i(1), Story.ORIGIN, live.now));
        }
        live.finish(run -> run.resource().equals(r("vip")));

        assertThat(live.changesOf("vip")).containsExactly("start vip n2");
    }

    @Test
    void theRecoveryFromADaemonsCrashDoesNotWaitForThatNodesCheck() {
        settleOnN1();

        live.apply(new Command.NodeJoined(n("n1"), Story.i(2), "again", Story.TRAITS, live.now));
        live.finish(exceptStartOf("ok", "n1"));

        assertThat(live.changesOf("vip")).as("an owner keeps its attributes").containsExactly("start vip n1");
    }

    @Test
    void waitsForTheProbesOfAResourceThatItAvoids() {
        live.load(List.of(Story.primitive("a"), Story.primitive("b"), prefers("a", "n1", 100),
                prefers("b", "n1", 20), prefers("b", "n2", 10), colocation(Score.MINUS_INFINITY, "b", "a")));
        live.finish(run -> run.resource().equals(r("b")));

        live.finish();

        assertThat(live.changesOf("b")).containsExactly("start b n2");
    }
}
