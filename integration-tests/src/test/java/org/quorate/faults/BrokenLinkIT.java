package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;

/** A node was lost, and comes back with a link to one voter but none to the leader. */
class BrokenLinkIT {

    @Test
    void aLostNodeJoinsAgainWhileItsLinkToTheLeaderStaysCut() throws IOException {
        try (var test = ClusterUnderTest.ofThree()) {
            var nodes = test.lab().nodes();
            var leader = test.leader();
            var away = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
            var third = test.another(leader, away);
            away.cutLink();
            awaitMembers(test, third, 2);

            new NetworkFault.OneLinkCut().strike(test, leader);
            away.healLink();

            awaitMembers(test, third, 3);
            assertThat(test.cluster().status(third).map(View::of).map(View::dc)).contains(third.name());
        }
    }

    private static void awaitMembers(ClusterUnderTest test, LabNode asked, int members) {
        test.await(asked.name() + " sees " + members + " members", ClusterUnderTest.RECOVERY,
                () -> test.cluster().status(asked).map(View::of)
                        .filter(view -> view.members() == members).isPresent());
    }
}
