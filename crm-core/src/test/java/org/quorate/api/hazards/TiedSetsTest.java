package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;

class TiedSetsTest {

    private static NvSet role(int score, String value) {
        return new NvSet("", new Score(score), List.of(), new TreeMap<>(Map.of("target-role", value)));
    }

    private static Configuration groupWith(NvSet... meta) {
        var member = new Resource.Primitive(new ResourceId("d"), new AgentName("ocf", "heartbeat", "Dummy"),
                List.of(), List.of(), List.of());
        return Configuration.EMPTY.withResources(
                List.of(member, new Resource.Group(new ResourceId("g"), List.of(member.id()), List.of(),
                        List.of(meta))));
    }

    @Test
    void differentValuesAtOneScoreAreWarnedOf() {
        assertThat(TiedSets.warnings(groupWith(role(0, "Started"), role(0, "Stopped")))).singleElement()
                .asString()
                .contains("resource g", "target-role", "the first counts here");
    }

    @Test
    void equalValuesOrDifferentScoresAreNot() {
        assertThat(TiedSets.warnings(groupWith(role(0, "Started"), role(0, "Started"), role(1, "Stopped"))))
                .isEmpty();
    }
}
