package org.quorate.dc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.membership.Leadership;
import org.quorate.state.Command;
import org.quorate.state.Story;

class FailureExpiryTest {

    private final Rehearsal cluster = new Rehearsal(
            Story.ofMembers(1).configure(Story.primitive("db", "failure-timeout", "30s")).state(), NOON,
            List.of());

    private List<Command> proposedAfter(int seconds) {
        return Controller.step(DcState.initial(n("n1")).withCluster(cluster.state()),
                new DcEvent.LeadershipChanged(new Leadership.Leads(1)), NOON.plusSeconds(seconds)).effects()
                .stream()
                .filter(DcEffect.Propose.class::isInstance)
                .map(effect -> ((DcEffect.Propose) effect).command())
                .toList();
    }

    @Test
    void theDcErasesAFailureOnceItHasExpired() {
        cluster.settle();
        cluster.apply(new Command.SetFailcount("failed", Story.r("db"), n("n1"), "", 2, NOON));
        assertThat(proposedAfter(29)).isEmpty();

        proposedAfter(30).forEach(cluster::apply);

        assertThat(cluster.state().resource(Story.r("db")).on(n("n1")).failures()).isEmpty();
        assertThat(proposedAfter(31)).isEmpty();
    }
}
