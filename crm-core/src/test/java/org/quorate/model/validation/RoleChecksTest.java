package org.quorate.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Story;

class RoleChecksTest {

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:galera,0", "ocf:linbit:drbd,1"})
    void severalPromotedInstancesNeedAQuorumOfTheirOwn(String agent, int problems) {
        var story = Story.ofMembers(3).crm("primitive a " + agent, "ms as a meta master-max=3 ordered=true");

        assertThat(RoleChecks.problems(story.state().configuration())).hasSize(problems);
    }
}
