package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.RoutesFixture;
import org.quorate.codec.JsonAt;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Story;

/** What the page asks, on three nodes where web runs and spare is stopped. */
class PageCallsTest extends RoutesFixture {

    @BeforeEach
    void settle() {
        var story = Story.ofMembers(3);
        story.configure(Story.primitive("web", "ocf:quorate:Dummy", Map.of(), Map.of()),
                Story.primitive("spare", "ocf:quorate:Dummy", Map.of(), Map.of()));
        story.apply(story.edit(new ConfigurationEdit.SetMeta(r("spare"), "target-role", "Stopped")));
        var cluster = new Rehearsal(story.state(), NOON, List.of());
        cluster.settle();
        control.change(_ -> cluster.state());
    }

    private static List<String> steps(JsonAt plan, String field) {
        return plan.list(field,
                effect -> effect.text("resource") + effect.list("steps", step -> step.text("does")));
    }

    @Test
    void aRestartIsPlannedAndNotMade() {
        var plan = json(post("/v1/plan", "{\"restart\": \"web\"}"));

        assertThat(steps(plan, "effects")).containsExactly("web[stop, start]");
        assertThat(control.state().resource(r("web")).requests()).isEmpty();
        assertThat(problems(post("/v1/plan", "{\"restart\": \"spare\"}")).getFirst())
                .contains("does not run");
    }

    @Test
    void aStartIsListedApartFromWhatRuns() {
        var plan = json(post("/v1/plan", """
                {"edits": [{"edit": "unset-meta", "resource": "spare", "name": "target-role"}]}"""));

        assertThat(steps(plan, "starts")).containsExactly("spare[start]");
        assertThat(steps(plan, "effects")).isEmpty();
    }

    @Test
    void anAdministratorCanHaveTheConfigurationMasked() {
        commit("node n1 attributes password=hunter22");

        assertThat(get("/v1/cib").body().line()).contains("hunter22");
        assertThat(get("/v1/cib?masked=1").body().line()).doesNotContain("hunter22");
    }

    @Test
    void singleLossesCanBeAskedForAlone() {
        assertThat(
                json(get("/v1/survive?losses=1")).list("cases", one -> one.list("lost", JsonAt::text).size()))
                .containsOnly(1);
        assertThat(problems(get("/v1/survive?losses=3"))).containsExactly("query losses: should be 1 or 2");
    }
}
