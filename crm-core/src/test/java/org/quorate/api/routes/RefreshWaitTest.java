package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.http.RoutesFixture;
import org.quorate.state.Story;

class RefreshWaitTest extends RoutesFixture {

    @ParameterizedTest
    @CsvSource({"'\"web\"',settled", "'\"db\"',waiting", "'',waiting"})
    void aRefreshWaitsOnlyForTheResourcesThatItNames(String named, String ended) {
        var story = Story.ofMembers(2).configure(Story.primitive("web"));
        story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        control.change(_ -> story.state());

        var reply = post("/v1/resource/forget",
                "{\"what\": \"refresh\", \"wait\": \"100ms\", \"resources\": [" + named + "]}");

        assertThat(json(reply).text("ended")).isEqualTo(ended);
    }
}
