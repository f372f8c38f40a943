package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.Standings;

class ContactPhaseTest {

    @Test
    void aSoleLeaderGivesItsSecondVoterTimeToAnswer() {
        var nodes = Scene.members(7).nodes();
        var y = Scene.settled(Y).on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(2)))
                .on(new HeartbeatEvent.StandingsApplied(new Standings(7, nodes, 1, new TreeSet<>(Set.of(Y)))))
                .passes(5000).forget();

        y.on(new HeartbeatEvent.StandingsApplied(new Standings(8, nodes, 2, new TreeSet<>(Set.of(X, Y)))));

        assertThat(y.passes(499).did(HeartbeatEffect.Resign.class)).isEmpty();
        assertThat(y.passes(1).did(HeartbeatEffect.Resign.class)).hasSize(1);
    }
}
