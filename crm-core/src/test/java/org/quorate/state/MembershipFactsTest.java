package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;

class MembershipFactsTest {

    private final Story story = Story.withGraces(3);

    private List<NodeName> dozers() {
        return MembershipFacts.standings(story.state(), story.state().resourceNodes()).dozers();
    }

    @Test
    void aNodeThatRunsSomethingOrIsLostDoesNotDoze() {
        story.started("n1", 1, "db");
        assertThat(dozers()).containsExactly(n("n2"), n("n3"));

        story.apply(lost("n2", 1));
        assertThat(dozers()).containsExactly(n("n3"));
    }

    @Test
    void aNodeThatMayHoldSomethingOverDoesNotDoze() {
        story.started("n1", 1, "db").apply(lost("n1", 1));
        story.apply(joined("n1", 2));

        assertThat(dozers()).containsExactly(n("n2"), n("n3"));
    }
}
