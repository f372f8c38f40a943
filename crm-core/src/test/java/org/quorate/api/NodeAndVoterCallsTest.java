package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;
import org.quorate.codec.JsonAt;
import org.quorate.model.Role;
import org.quorate.pair.ForcedQuorum;
import org.quorate.state.Activity;
import org.quorate.state.Warrant;

/** Tests the calls that manage nodes and voters. */
class NodeAndVoterCallsTest extends RoutesFixture {

    @Test
    void aVoterThatIsAddedIsAwaitedAndShownInTheStatus() {
        var reply = post("/v1/cluster/voters", """
                {"key": "v1", "how": "add", "node": "n4", "kind": "arbiter", "log": "10.0.0.4:7480",
                 "heartbeats": ["10.0.0.4:7481"]}""");

        assertThat(reply.status()).isEqualTo(200);
        assertThat(json(reply).field("awaited").items().getFirst().whole("number")).isEqualTo(1);
        var quorum = json(get("/v1/status")).field("quorum");
        assertThat(quorum.field("awaited").items().getFirst().text("kind")).isEqualTo("arbiter");
        assertThat(quorum.flag("settling", false)).isFalse();
    }

    @Test
    void aVoterThatStillRunsIsNotRemoved() {
        var reply = post("/v1/cluster/voters", """
                {"how": "remove", "node": "n2"}""");

        assertThat(reply.status()).isEqualTo(409);
        assertThat(reply.body().toString()).contains("is a member");
    }

    @Test
    void afterARotationAVoterIsAddedOnlyByToken() {
        assertThat(json(post("/v1/cluster/keys", "{}")).whole("generation")).isEqualTo(1);

        var reply = post("/v1/cluster/voters", """
                {"how": "add", "node": "n4", "log": "10.0.0.4:7480", "heartbeats": ["10.0.0.4:7481"]}""");

        assertThat(reply.status()).isEqualTo(409);
        assertThat(reply.body().toString()).contains("crm cluster token");
    }

    @Test
    void aRestrictedArbiterAnswersQuestionsAndChangesNothing() {
        control.keys().restricted().add(control.view().node());

        assertThat(post("/v1/cluster/keys", "{}").status()).isEqualTo(403);
        assertThat(get("/v1/status").status()).isEqualTo(200);
        assertThat(get("/v1/cluster/machines").body().toString()).contains("ask a data node")
                .doesNotContain("node n2");
    }

    @Test
    void anInvalidVoterChangeIsRefused() {
        assertThat(post("/v1/cluster/voters", """
                {"how": "ad", "node": "n2"}""").status()).isEqualTo(400);
        assertThat(post("/v1/cluster/voters", """
                {"how": "remove", "node": "n 2"}""").status()).isEqualTo(400);
    }

    @Test
    void theQuorumIsForcedOnlyWithTheClustersName() {
        var path = "/v1/cluster/force-quorum";
        assertThat(json(post(path, "{}")).list("says", JsonAt::text)).first().asString()
                .startsWith("n2, n3 must be powered off");
        assertThat(post(path, "{\"cluster\": \"another\"}").status()).isEqualTo(Reply.INVALID);
        assertThat(control.forcedBy).isEmpty();

        var reply = post(path, "{\"cluster\": \"" + control.view().cluster() + "\", \"wait\": \"5s\"}");

        assertThat(json(reply).list("says", JsonAt::text)).hasSize(2)
                .allMatch(line -> line.contains("quorated rejoin"));
        assertThat(control.forcedBy).containsExactly("ann");
    }

    @Test
    void aRefusedForcingChangesNothing() {
        control.forcing = new ForcedQuorum(Warrant.FORCED, List.of(), Optional.of("a majority is heard"));

        assertThat(post("/v1/cluster/force-quorum", "{\"cluster\": "
                + "\"" + control.view().cluster() + "\"}").status()).isEqualTo(409);
        assertThat(control.forcedBy).isEmpty();
    }

    @Test
    void doesNotStopANodeWithSomethingUnmanagedOnIt() {
        post("/v1/edit", PUT_WEB);
        control.runs("web", FakeControl.N1, new Activity.Active(Role.STARTED));
        post("/v1/edit",
                """
                {"edits": [{"edit": "set-meta", "resource": "web", "name": "maintenance",
                "value": "true"}]}""");

        var reply = post("/v1/cluster/stop", "{}");

        assertThat(reply.status()).isEqualTo(409);
        assertThat(problems(reply).getFirst()).startsWith("node n1: web runs here and is unmanaged");
    }

    @Test
    void setsAttributesCleansUpAndLeaves() {
        post("/v1/edit", PUT_WEB);

        assertThat(post("/v1/node/attributes", "{\"node\": \"n1\", \"values\": {\"ping\": \"5\"}}").status())
                .isEqualTo(200);
        assertThat(control.state().nodes()).hasEntrySatisfying(FakeControl.N1,
                node -> assertThat(node.attributes()).containsEntry("ping", "5"));
        var forget = post("/v1/resource/forget", "{\"what\": \"refresh\", \"wait\": \"5s\"}");
        assertThat(json(forget).text("ended")).isEqualTo("settled");
        assertThat(post("/v1/resource/forget", "{\"what\": \"all\"}").status()).isEqualTo(400);
        assertThat(post("/v1/node/confirm-dead", "{\"node\": \"n1\"}").status()).isEqualTo(409);
        var stop = post("/v1/cluster/stop", "{\"message\": \"update\"}");
        assertThat(json(stop).field("says").items().getFirst().text()).isEqualTo("update (ann)");
    }
}
