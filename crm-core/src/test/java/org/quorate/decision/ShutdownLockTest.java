package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;

class ShutdownLockTest {

    private final Story story = Story.ofMembers(3);

    @BeforeEach
    void itsNodeIsShutDown() {
        story.apply(story.edit(Story.property("shutdown-lock", "true")));
        assertThat(settle()).containsExactly("start n1");
        story.apply(new Command.NodeLeaving(n("n1"), Story.i(1), Story.NOON));
        assertThat(settle()).containsExactly("stop n1");
        story.apply(new Command.NodeLeft(n("n1"), Story.i(1), Story.NOON));
    }

    private List<String> settle() {
        return Settling.settle(story, run -> run.isProbe() ? 7 : 0).stream()
                .filter(run -> run.resource().equals(r("db")))
                .map(run -> run.task().word() + " " + run.node()).toList();
    }

    @Test
    void aResourceWaitsForItsNode() {
        assertThat(settle()).isEmpty();
        assertThat(Explain.why(story.state(), Story.NOON, r("db")).orElseThrow().lines())
                .anyMatch(line -> line.contains("kept for node n1"));

        story.apply(Story.joined("n1", 2, Story.TRAITS));

        assertThat(settle()).containsExactly("start n1");
        assertThat(story.resource("db").requests()).isEmpty();
    }

    @Test
    void aCleanupReleasesTheLock() {
        story.apply(new Command.Forget("f", Command.What.CLEANUP, List.of(r("db")), List.of(), Story.NOON));

        assertThat(settle()).singleElement().asString().startsWith("start");
    }

    @Test
    void theLockExpiresAtItsLimit() {
        story.apply(story.edit(Story.property("shutdown-lock-limit", "60s")));
        var end = Story.NOON.plusSeconds(60);

        assertThat(Scheduler.schedule(story.state(), Story.NOON).nextLook()).isEqualTo(end);
        assertThat(Scheduler.schedule(story.state(), end).placement(r("db")).orElseThrow().node())
                .isPresent();
    }
}
