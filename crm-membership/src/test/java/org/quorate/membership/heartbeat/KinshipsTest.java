package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;

class KinshipsTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final Lineage PARENT = Lineage.NONE.next(5, Map.of());

    /** What each makes of the other after they have exchanged that many heartbeats. */
    private static List<Kinships.Kinship> meet(Lineage one, Lineage other, int rounds) {
        var first = new Kinships(() -> one, Optional::empty);
        var second = new Kinships(() -> other, Optional::empty);
        var found = List.<Kinships.Kinship>of();
        for (int round = 0; round < rounds; round++) {
            var fromFirst = first.trailerFor(N2);
            found = List.of(first.heard(N2, second.trailerFor(N1), round),
                    second.heard(N1, fromFirst, round));
        }
        return found;
    }

    @Test
    void anAncestorLearnsFromItsDescendantThatTheyAreRelated() {
        var child = PARENT.next(6, Map.of());

        assertThat(meet(child, PARENT, 1)).containsExactly(Kinships.Kinship.ANCESTOR,
                Kinships.Kinship.UNSURE);
        assertThat(meet(child, PARENT, 2)).containsExactly(Kinships.Kinship.ANCESTOR,
                Kinships.Kinship.DESCENDANT);
    }

    @Test
    void twoThatWentOnAloneAreRivals() {
        assertThat(meet(PARENT.next(6, Map.of()), PARENT.next(7, Map.of()), 2))
                .containsOnly(Kinships.Kinship.RIVAL);
    }

    @Test
    void theFirstEpochIsEverybodysAncestor() {
        assertThat(meet(PARENT, Lineage.NONE, 1)).containsExactly(Kinships.Kinship.ANCESTOR,
                Kinships.Kinship.DESCENDANT);
    }
}
