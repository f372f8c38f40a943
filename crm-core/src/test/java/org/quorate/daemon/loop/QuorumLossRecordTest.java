package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;

import org.junit.jupiter.api.Test;
import org.quorate.api.control.NoQuorumView;
import org.quorate.membership.Incarnation;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Story;

class QuorumLossRecordTest {

    private static final ResourceId DB = new ResourceId("db");

    private final Story story = Story.ofMembers(2).started("n1", 1, "db");
    private final ClusterState agreed = story.state();

    private QuorumLossRecord.Self self(String life) {
        return new QuorumLossRecord.Self(n("n1"), life, Boot.UNKNOWN);
    }

    private String thisLife() {
        return story.node("n1").life();
    }

    private static Activity here(NoQuorumView alone) {
        return alone.state().resource(DB).on(n("n1")).activity();
    }

    @Test
    void aReleasedResourceShowsAsStoppedDespiteTheLog() {
        var alone = QuorumLossRecord.NONE.lost(NOON).letGo(new Incarnation(1), DB, "stopped");

        assertThat(here(QuorumLossRecord.NONE.of(agreed, self(thisLife()))))
                .isEqualTo(new Activity.Active(Role.STARTED));
        assertThat(here(alone.of(agreed, self(thisLife())))).isEqualTo(new Activity.Inactive());
        assertThat(here(
                QuorumLossRecord.NONE.letGo(new Incarnation(1), DB, "demoted").of(agreed, self(thisLife()))))
                .isEqualTo(new Activity.Active(Role.UNPROMOTED));
    }

    @Test
    void releasesOfAnEarlierIncarnationDoNotOverrideTheLog() {
        var earlier = QuorumLossRecord.NONE.lost(NOON).letGo(new Incarnation(0), DB, "stopped");

        assertThat(here(earlier.of(agreed, self(thisLife())))).isEqualTo(new Activity.Active(Role.STARTED));
    }

    @Test
    void aRestartedDaemonKnowsItsResourcesOnlyAfterAReboot() {
        var state = agreed.with(n("n1"), Story.onMachine(story.node("n1"), new Boot("m", "1")));

        var restarted = QuorumLossRecord.NONE.of(state,
                new QuorumLossRecord.Self(n("n1"), "next", new Boot("m", "1")));
        var rebooted = QuorumLossRecord.NONE.of(state,
                new QuorumLossRecord.Self(n("n1"), "next", new Boot("m", "2")));

        assertThat(restarted.itself()).isEqualTo(NoQuorumView.Itself.AS_LAST_KNOWN);
        assertThat(rebooted.itself()).isEqualTo(NoQuorumView.Itself.KNOWN);
        assertThat(here(rebooted)).isEqualTo(new Activity.Inactive());
    }

    @Test
    void quorumLossDatesFromTheLeaseEndOrTheNewestAgreedTime() {
        var later = NOON.plusSeconds(60);

        assertThat(QuorumLossRecord.NONE.of(agreed, self("x")).since()).isEqualTo(NOON);
        assertThat(QuorumLossRecord.NONE.lost(later).of(agreed, self("x")).since()).isEqualTo(later);
        assertThat(QuorumLossRecord.NONE.lost(later).held().of(agreed, self("x")).since()).isEqualTo(NOON);
    }
}
