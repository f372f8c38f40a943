package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.quorate.node.NodeController.Step;

/** Takes the daemon's step, and holds each short cut of {@link Renewals} to the full step. */
final class CheckedStep {

    private CheckedStep() {}

    static Step after(Step last, List<NodeEvent> events, Now now) {
        var full = NodeController.step(last.state(), events, now);
        Renewals.postponed(last, events, now).ifPresent(shortCut -> assertThat(shortCut).isEqualTo(full));
        return full;
    }
}
