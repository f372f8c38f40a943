package org.quorate.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.model.ResourceId;
import org.quorate.state.Action;
import org.quorate.state.Apply;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Work;

/** Plays a case in the language of the golden cases, and lets time pass between its rests. */
final class TimedPlayback {

    private final PlaybackWorld world;
    private ClusterState state;
    private Instant now = CaseReader.NOON;

    TimedPlayback(String text) {
        var given = CaseReader.read(text);
        state = given.state();
        world = given.world();
    }

    /** Runs until the cluster is idle. Returns the actions, without probes and monitors. */
    List<String> settle() {
        var done = new ArrayList<String>();
        var playback = new Playback(state, world, now, step -> step.running().ifPresent(action -> {
            if (action.work() instanceof Work.Fence fence) {
                done.add("fence " + fence.target() + " " + fence.device());
            } else if (action.work() instanceof Work.Run run && run.task() != Work.Task.MONITOR) {
                done.add(run.task().word() + " " + run.resource() + " " + run.node());
            }
        }), Comparator.comparing(Action::id));
        playback.toRest();
        state = playback.state();
        return done;
    }

    /** Waits until the DC would decide again, and returns how long that took. */
    Duration sleep() {
        var time = Duration.between(now, Scheduler.schedule(state, now).nextLook());
        pass(time);
        return time;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    void apply(Command command) {
        state = Apply.apply(state, state.position().index() + 1, command).state();
    }

    void cleanUp(String resource) {
        apply(new Command.Forget("cleanup" + state.position().index(), Command.What.CLEANUP,
                List.of(new ResourceId(resource)), List.of(), now));
    }

    /** What the status says under "blocked". */
    List<String> blocked() {
        return Scheduler.schedule(state, now).blocked().stream().flatMap(one -> one.reasons().stream())
                .map(Explain::text).toList();
    }

    String why(String resource) {
        return String.join("\n", Explain.why(state, now, new ResourceId(resource)).orElseThrow().lines());
    }

    PlaybackWorld world() {
        return world;
    }

    ClusterState state() {
        return state;
    }

    Instant now() {
        return now;
    }
}
