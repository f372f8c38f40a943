package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.api.FakeControl;
import org.quorate.api.http.RoutesFixture;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.JsonAt;
import org.quorate.membership.ThreadPriority;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.state.Activity;
import org.quorate.state.OpRecord;
import org.quorate.state.work.ActionId;
import org.quorate.status.Assessment;

/** Tests the status and the other read-only calls. */
class QueryCallsTest extends RoutesFixture {

    @Test
    void withoutQuorumOtherNodesAreMarkedAsLastKnown() {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N2, new Activity.Active(Role.STARTED));
        assertThat(json(get("/v1/status")).value().toString()).doesNotContain("lastKnown");

        control.loseQuorum();

        var status = json(get("/v1/status"));
        assertThat(status.field("quorum").field("lastKnown").instant()).isAfter(Instant.EPOCH);
        assertThat(status.list("nodes", node -> node.text("node") + " " + node.flag("lastKnown", false) + " "
                + node.flag("silent", false))).containsExactly("n1 false false", "n2 true true");
        assertThat(status.field("resources").items().getFirst().field("running").items().getFirst()
                .flag("lastKnown", false)).isTrue();
    }

    @Test
    void reportsTheDaemonsTimingFigures() {
        var metrics = json(get("/v1/metrics"));

        assertThat(metrics.text("heartbeatPriority")).isEqualTo("real-time");
        assertThat(metrics.text("loopPriority")).isEqualTo("favoured");
        assertThat(metrics.text("heartbeatLate")).isEqualTo("3ms");
        assertThat(metrics.text("loopLate")).isEqualTo("5ms");
        assertThat(metrics.text("leaseLeft")).isEqualTo("190ms");
        assertThat(metrics.text("guardLeft")).isEqualTo("370ms");
        assertThat(metrics.text("raftElection")).isEqualTo("2000ms");
        assertThat(metrics.text("raftElectionAtMost")).isEqualTo("3000ms");
        assertThat(metrics.list("gaps", gap -> gap.text("node") + " " + gap.text("gap")))
                .containsExactly("n2 140ms");
        assertThat(metrics.whole("leasesEnded")).isEqualTo(1);
        assertThat(metrics.whole("leaderChanges")).isEqualTo(2);
    }

    @Test
    void statusIsNotSettledWhileResultsWaitForTheLog() {
        assertThat(json(get("/v1/status")).flag("settled", false)).isTrue();

        control.logWaited = Duration.ofSeconds(12);

        var status = json(get("/v1/status"));
        assertThat(status.flag("settled", true)).isFalse();
        assertThat(status.list("notes", note -> note.text())).singleElement().asString()
                .contains("have waited 12 s for the log");
    }

    @Test
    void aNodeThatCannotWriteItsLogIsNeitherSettledNorHealthy() {
        control.logFault = Optional.of("No space left on device");

        var status = StatusMaking.of(control, Instant.EPOCH);

        assertThat(status.transition().isSettled()).isFalse();
        assertThat(status.remarks().notes()).singleElement().asString().contains("No space left on device");
        assertThat(Assessment.of(status).reasons()).contains("this node cannot write its log");
    }

    @Test
    void statusSaysWhatToDoWhereThereIsNoRealTimePriority() {
        assertThat(json(get("/v1/status")).list("notes", note -> note.text())).isEmpty();

        control.urgency = ThreadPriority.NONE;

        assertThat(json(get("/v1/status")).list("notes", note -> note.text()))
                .containsExactly(
                        "this node's heartbeats have no real-time priority: with failure-detection=500ms it "
                                + "may be considered dead when it is busy; run quorated as root or with "
                                + "LimitRTPRIO=2, or set failure-detection=2s or more");
    }

    @Test
    void showsWhatRunsWhatFailedAndWhatIsUnsafe() {
        post("/v1/edit", PUT_WEB);
        post("/v1/edit", """
                {"edits": [{"edit": "set-values", "section": "properties",
                            "values": {"values": {"stonith-enabled": "false"}}},
                           {"edit": "set-node-attribute", "node": "n2",
                            "name": "standby", "value": "on"}]}""");
        control.runs("web", FakeControl.N1, new Activity.Failing(Role.STARTED, "monitor_10000"));

        var status = json(get("/v1/status"));

        assertThat(status.field("unsafe").items().getFirst().text()).startsWith("fencing-enabled=false");
        assertThat(status.field("nodes").items().get(1).flag("standby", false)).isTrue();
        var web = status.field("resources").items().getFirst();
        var running = web.field("running").items().getFirst();
        assertThat(running.text("node")).isEqualTo("n1");
        assertThat(running.flag("failing", false)).isTrue();
        assertThat(status.field("quorum").flag("quorate", false)).isTrue();
        assertThat(status.flag("settled", false)).isTrue();
    }

    @Test
    void showsADegradedMonitorAsAWarning() {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        var degraded = new OpRecord(new ActionId(1, 1), 190, OpRecord.Status.DONE, Instant.EPOCH,
                Duration.ofSeconds(1), "no mirror", "");
        control.change(state -> state.with(new ResourceId("web"), state.resource(new ResourceId("web")).with(
                FakeControl.N1, state.resource(new ResourceId("web")).on(FakeControl.N1)
                        .withOperation("monitor_10000", degraded))));

        var warning = json(get("/v1/status")).field("resources").items().getFirst().field("warnings").items();

        assertThat(warning).extracting(one -> one.text("node") + ": " + one.text("why"))
                .containsExactly("n1: no mirror");
        assertThat(json(get("/v1/why?resource=web")).list("says", JsonAt::text)).contains("on n1: no mirror");
    }

    @Test
    void explainsAPlacement() {
        post("/v1/edit", PUT_WEB);
        decide(new Score(100), new Score(5));

        var why = json(get("/v1/why?resource=web&node=n2"));

        assertThat(why.field("nodes").items()).hasSize(1);
        assertThat(why.field("nodes").items().getFirst().text("score")).isEqualTo("5");
        assertThat(why.field("says").items().getFirst().text())
                .isEqualTo("web runs nowhere; it should run on n1");
    }

    @Test
    void waitsForACondition() throws Exception {
        post("/v1/edit", PUT_WEB);
        var wait = CompletableFuture.supplyAsync(
                () -> get("/v1/wait?until=running:web&until=settled&limit=10s"));
        await().atMost(Duration.ofSeconds(5)).until(() -> control.watchers() > 0);

        control.runs("web", FakeControl.N2, new Activity.Active(Role.STARTED));

        assertThat(json(wait.get()).text("ended")).isEqualTo("holds");
        var never = json(get("/v1/wait?until=stopped:web&limit=10ms"));
        assertThat(never.text("ended")).isEqualTo("waiting");
        assertThat(never.field("says").items().getFirst().text()).isEqualTo("web still runs");
    }

    @Test
    void listsOptionsWithTheirOldNames() {
        var options = json(get("/v1/options")).field("property").items();

        assertThat(options).anySatisfy(option -> {
            assertThat(option.text("name")).isEqualTo("fencing-enabled");
            assertThat(option.field("aliases").items().getFirst().text()).isEqualTo("stonith-enabled");
        });
    }
}
