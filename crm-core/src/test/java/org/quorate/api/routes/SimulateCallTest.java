package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;

class SimulateCallTest extends RoutesFixture {

    @Test
    void withoutQuorumItStartsNothingAndSaysWhy() {
        post("/v1/edit",
                """
                {"edits": [{"edit": "put-resource", "resource": {"primitive": "web",
                 "agent": "ocf:quorate:Dummy"}}]}""");
        assertThat(post("/v1/simulate", "{}").body().line()).containsPattern("Start +web");
        control.loseQuorum();

        var reply = post("/v1/simulate", "{}");

        assertThat(reply.status()).isEqualTo(Reply.OK);
        assertThat(reply.body().line()).contains("this node has no quorum").doesNotContainPattern("Start "
                + "+web");
    }
}
