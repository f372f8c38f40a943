package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.api.FakeControl;
import org.quorate.api.http.RoutesFixture;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.state.Activity;

/** Tests the calls that move and restart resources. */
class ResourceCallsTest extends RoutesFixture {

    @Test
    void followsAMoveToItsEnd() throws Exception {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        var move = CompletableFuture.supplyAsync(() -> post("/v1/resource/move",
                "{\"resource\": \"web\", \"to\": \"n2\", \"wait\": \"10s\"}"));
        await().atMost(Duration.ofSeconds(5))
                .until(() -> !control.state().resource(new ResourceId("web")).requests().isEmpty());

        control.runs("web", FakeControl.N1, new Activity.Inactive());
        control.runs("web", FakeControl.N2, new Activity.Active(Role.STARTED));
        control.endRequests("web");

        var reply = json(move.get());
        assertThat(reply.text("ended")).isEqualTo("moved");
        assertThat(reply.field("says").items().getFirst().text()).isEqualTo("web runs on n2");
    }

    @Test
    void saysWhyAMoveFailed() throws Exception {
        post("/v1/edit", PUT_WEB);
        var move = CompletableFuture.supplyAsync(() -> post("/v1/resource/move",
                "{\"resource\": \"web\", \"to\": \"n2\", \"wait\": \"10s\"}"));
        await().atMost(Duration.ofSeconds(5))
                .until(() -> !control.state().resource(new ResourceId("web")).requests().isEmpty());

        control.runs("web", FakeControl.N2, new Activity.Failing(Role.STARTED, "start_0"));
        control.endRequests("web");

        var reply = json(move.get());
        assertThat(reply.text("ended")).isEqualTo("failed");
        assertThat(reply.field("says").items().getFirst().text()).isEqualTo("web: start_0 failed on n2");
    }

    @Test
    void refusesAMoveThatTheSchedulerWouldNotMake() {
        post("/v1/edit", PUT_WEB);
        control.obstacles = List.of("not on n2: start of web failed there -> crm resource cleanup web");

        var reply = post("/v1/resource/move", "{\"resource\": \"web\", \"to\": \"n2\"}");

        assertThat(reply.status()).isEqualTo(409);
        assertThat(problems(reply)).containsExactly("resource web: it would not move to n2: "
                + "not on n2: start of web failed there -> crm resource cleanup web");
        assertThat(control.state().resource(new ResourceId("web")).requests()).isEmpty();
    }

    @Test
    void doesNotMoveAResourceToItsCurrentNode() {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N2, new Activity.Active(Role.STARTED));

        var reply = post("/v1/resource/move", "{\"resource\": \"web\", \"to\": \"n2\"}");

        assertThat(json(reply).text("ended")).isEqualTo("unnecessary");
        assertThat(control.state().resource(new ResourceId("web")).requests()).isEmpty();
    }

    @Test
    void movesToTheBestOtherNodeWhenNoneIsNamed() {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        decide(new Score(100), new Score(5));
        assertThat(json(post("/v1/resource/move", "{\"resource\": \"web\"}")).text("to")).isEqualTo("n2");

        decide(new Score(100), Score.MINUS_INFINITY);
        assertThat(problems(post("/v1/resource/move", "{\"resource\": \"web\"}")))
                .containsExactly("resource web: there is no other node that may run it");
    }

    @Test
    void refusesToRestartAStoppedOrUnmanagedResource() {
        post("/v1/edit", PUT_WEB);
        var stopped = post("/v1/resource/restart", "{\"resource\": \"web\"}");
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        post("/v1/edit", """
                {"edits": [{"edit": "set-meta", "resource": "web", "name": "is-managed",
                "value": "false"}]}""");
        var unmanaged = post("/v1/resource/restart", "{\"resource\": \"web\"}");

        assertThat(stopped.status()).isEqualTo(409);
        assertThat(problems(stopped).getFirst()).contains("does not run", "crm resource start web");
        assertThat(unmanaged.status()).isEqualTo(409);
        assertThat(problems(unmanaged).getFirst()).contains("crm resource manage web");
        assertThat(control.state().resource(new ResourceId("web")).requests()).isEmpty();
    }

    @Test
    void showsAndMovesThePromotedInstanceOfAClone() {
        post("/v1/edit", MAKE_DISK.replace("fence", "kill") + "}");
        control.runs("disk", FakeControl.N1, new Activity.Active(Role.PROMOTED));
        control.runs("disk", FakeControl.N2, new Activity.Active(Role.UNPROMOTED));

        var resources = json(get("/v1/status")).field("resources").items();
        var there = post("/v1/resource/move", "{\"resource\": \"disks\", \"to\": \"n1\"}");
        var elsewhere = post("/v1/resource/move", "{\"resource\": \"disks\", \"to\": \"n2\"}");

        assertThat(resources.getFirst().text("in")).isEqualTo("disks");
        assertThat(resources.getLast().text("clone")).isEqualTo("disks");
        assertThat(resources.getLast().flag("promotable", false)).isTrue();
        assertThat(json(there).text("ended")).isEqualTo("unnecessary");
        assertThat(json(elsewhere).text("ended")).isEqualTo("accepted");
    }

    private static final String MAKE_DISK = """
            {"edits": [{"edit": "put-resource", "resource": {"primitive": "disk",
                        "agent": "ocf:quorate:Stateful", "meta": [{"values": {"isolation": "fence"}}]}},
                       {"edit": "put-resource", "resource": {"clone": "disks", "member": "disk",
                        "meta": [{"values": {"promotable": "true"}}]}}]""";

    @Test
    void aPlainCloneHasNothingToMove() {
        post("/v1/edit", PUT_WEB);
        post("/v1/edit", """
                {"edits": [{"edit": "put-resource", "resource": {"clone": "webs", "member": "web"}}]}""");

        var reply = post("/v1/resource/move", "{\"resource\": \"web\", \"to\": \"n1\"}");

        assertThat(reply.status()).isEqualTo(409);
        assertThat(problems(reply).getFirst()).contains("several nodes at once");
    }

    @Test
    void suggestsTheClosestResourceAndNodeNames() {
        post("/v1/edit", PUT_WEB);

        assertThat(problems(post("/v1/resource/restart", "{\"resource\": \"wbe\"}")))
                .containsExactly("resource wbe: there is no resource 'wbe'; did you mean 'web'?");
        assertThat(problems(post("/v1/resource/move", "{\"resource\": \"web\", \"to\": \"n3\"}")))
                .containsExactly("node n3: there is no node 'n3'; did you mean 'n1'?");
        assertThat(problems(get("/v1/agents/ocf:quorate:Dumy")).getFirst()).contains("ocf:quorate:Dummy");
    }
}
