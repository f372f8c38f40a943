package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Attributes;
import org.quorate.state.work.Work;

class ActionWordsTest {

    private static final Work.Run START = new Work.Run(new NodeName("n2"), new Incarnation(1),
            new ResourceId("db"), Work.Task.START, Duration.ZERO, Role.STARTED, Duration.ofMinutes(2));

    @Test
    void aRunningActionHasTheProgressOfItsOwnResourceOnOneLine() {
        assertThat(ActionWords.ongoing(START, Map.of("progress-web", "half"))).isEqualTo("starting on n2");
        assertThat(ActionWords.ongoing(START, Map.of(Attributes.privately("progress-db"), "3 MiB\nread")))
                .startsWith("starting on n2: 3 MiB").endsWith("read").hasLineCount(1);
    }
}
