package org.quorate.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Story;
import org.quorate.state.apply.Apply;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

/** Plays a case in the language of the golden cases, and lets time pass between its rests. */
final class TimedPlayback {

    private static final String MONITOR = "monitor_10000";

    private final PlaybackWorld world;
    private ClusterState state;
    private Instant now = CaseReader.NOON;

    TimedPlayback(String text) {
        var given = CaseReader.read(text);
        state = given.state();
        world = given.world();
    }

    /** Ends all graces and runs until the cluster is idle. Returns the actions, without monitors. */
    List<String> settle() {
        state.nodes().forEach((name, node) -> {
            if (!node.isMember()) {
                apply(new Command.SilenceNoted(name, node.changedAt(), Duration.ofMinutes(10), now));
            }
        });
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

    /** Ends the service on that node, and reports that as its monitor does. */
    void crash(String resource, String node) {
        var id = new ResourceId(resource);
        var on = new NodeName(node);
        var monitor = Optional.ofNullable(state.resource(id).on(on).operations().get(MONITOR)).orElseThrow();
        world.remove(id, on);
        apply(new Command.MonitorChanged(on, new Incarnation(1), id, MONITOR, state.position().index(),
                new OpRecord(monitor.action(), 7, OpRecord.Status.DONE, now, Duration.ZERO, "", ""), now));
    }

    void setParameter(String resource, String name, String value) {
        var before = state.configuration().primitive(new ResourceId(resource)).orElseThrow();
        configure(before.withParams(List.of(NvSet.of(Map.of(name, value)))));
    }

    void configure(Resource resource) {
        apply(new Command.EditConfiguration("edit" + state.position().index(), now, Story.ORIGIN, "", -1,
                List.of(new ConfigurationEdit.PutResource(resource))));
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
