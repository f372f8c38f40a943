package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.RoutesFixture;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.OpRecord;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.work.ActionId;

/** A node that rejoins answers the probe of a paused resource from its hold. */
class PausedProbeTest extends RoutesFixture {

    private String statusAfterItIsFound(Activity activity) {
        post("/v1/edit", PUT_WEB);
        var web = new ResourceId("web");
        var probe = new OpRecord(new ActionId(1, 1), 0, OpRecord.Status.PAUSED, Instant.now(), Duration.ZERO,
                "", "");
        control.change(state -> state.with(web, state.resource(web).with(FakeControl.N2,
                ResourceOnNode.UNKNOWN.withActivity(activity).withOperation("monitor_0", probe))));
        return json(get("/v1/status")).value().toString();
    }

    @Test
    void whatItGetsBackHasNotFailed() {
        assertThat(statusAfterItIsFound(new Activity.Active(Role.STARTED))).doesNotContain("monitor_0");
    }

    @Test
    void whatWasGivenAwayIsShownUntilItIsStopped() {
        assertThat(statusAfterItIsFound(new Activity.Failing(Role.STARTED, "monitor_0")))
                .contains("monitor_0");
    }
}
