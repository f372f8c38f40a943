package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;

class PairChecksTest {

    private static final List<Voter> VOTERS = IntStream.of(1, 2)
            .mapToObj(number -> new Voter(new NodeName("n" + number),
                    NodeStatus.Kind.NODE, 1, "10.0.0." + number + ":7480",
                    List.of("10.0.0." + number + ":7481")))
            .toList();

    private final Story story = Story.withGraces(2);

    private PairChecks checks() {
        story.apply(new Command.FormPair(VOTERS, Story.NOON));
        return new PairChecks(story.state(), story.state().voters());
    }

    private Configuration with(String id, String agent, Map<String, String> params,
            Map<String, String> meta) {
        return story.configure(Story.primitive(id, agent, params, meta)).state().configuration();
    }

    @Test
    void dataWithoutADeviceIsWarnedOfWithTheWaysOut() {
        assertThat(checks().warnings(story.state().configuration())).singleElement().asString()
                .contains("db will not fail over", "fence device", "arbiter", "exclusivity=at-least-one");

        assertThat(checks()
                .warnings(with("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1"), Map.of())))
                .singleElement().asString().contains("no fence device covers n2");
        assertThat(checks()
                .warnings(with("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1,n2"), Map.of())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n2, true", "10.0.0.2, true", "http://10.0.0.1:80/, true", "10.0.0.20, false"})
    void anObserverMustNotWatchANode(String target, boolean isWarned) {
        var configuration = with("gateway", "ocf:quorate:Check", Map.of("target", target),
                Map.of("observer", "true"));

        assertThat(checks().warnings(configuration).toString().contains("observes a node"))
                .isEqualTo(isWarned);
        assertThat(PairChecks.problems(configuration)).singleElement().asString()
                .contains("must be a cloned");
    }

    @Test
    void aResourceBecomesExclusiveOnlyWhileBothNodesAreThere() {
        var exclusive = story.state().configuration();
        var shared = with("db", "ocf:quorate:Dummy", Map.of(), Map.of("exclusivity", "at-least-one"));
        assertThat(checks().absentees(shared, exclusive)).isEmpty();

        story.apply(new Command.NodeLost(new NodeName("n2"), new Incarnation(1), "", Story.NOON));

        assertThat(checks().absentees(shared, exclusive)).singleElement().asString()
                .contains("while n2 is away");
    }
}
