package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ManualPageTest {

    private final List<ManualPage.Step> steps = ManualPage.steps("""
            Type this:

                each# date
                n1# crm status
                2 of 2 nodes, since 12:00:01
                …

                web runs on n1 after 0.5 s

            It has moved.
            """, List.of("n1", "n2"));

    @Test
    void outputIsNoCommand() {
        assertThat(steps).map(step -> step.node() + " " + step.command())
                .containsExactly("n1 date", "n2 date", "n1 crm status");
        assertThat(steps.getFirst().shows("anything")).isTrue();
    }

    @Test
    void onlyTimesAndWhatIsLeftOutMayDiffer() {
        var real = "2 of 2 nodes, since 08:15:59\nmore\nlines\nweb  runs on n1 after 412ms\n";

        assertThat(steps.getLast().shows(real)).isTrue();
        assertThat(List.of(real.replace("n1", "n2"), real.replace("2 of", "1 of"), real + "warning: more\n"))
                .noneMatch(steps.getLast()::shows);
    }
}
