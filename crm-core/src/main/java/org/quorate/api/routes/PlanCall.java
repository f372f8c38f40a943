package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.Planned;
import org.quorate.codec.ChangeReplies.PlannedStep;
import org.quorate.codec.ChangeReplies.ResourceEffect;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.JsonAt;
import org.quorate.decision.rehearsal.Forecast;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.work.Work.Task;

/**
 * Predicts the effect of edits, an undo or a request on the resources, without changing anything.
 */
record PlanCall(ClusterControl control, InstantSource clock) {

    /** With more resources, simulating the transitions would delay a commit too long. */
    private static final int MOST_RESOURCES = 500;

    Reply answer(Call call) {
        var body = call.body("v", "edits", "undo", "move", "to", "cleanup", "restart");
        var state = control.state();
        var edits = body.has("undo")
                ? UndoCall.edits(control, state.cib(), body.amount("undo"))
                : body.has("move") || body.has("cleanup") || body.has("restart")
                        ? List.<ConfigurationEdit>of()
                        : ConfigurationJson.edits(body.field("edits"));
        int after = ConfigurationEdits.apply(state.configuration(),
                edits) instanceof EditResult.Edited(var edited)
                        ? edited.instances().size()
                        : 0;
        if (Math.max(after, state.resources().size()) > MOST_RESOURCES) {
            return Reply.ok(
                    new Planned(Optional.empty(), List.of(),
                            Optional.of("there are more than " + MOST_RESOURCES + " resources")));
        }
        var command = request(body)
                .orElseGet(() -> new Command.EditConfiguration(UUID.randomUUID().toString(), clock.instant(),
                        new Origin(call.caller().user(), control.view().node().value(), ""), "",
                        state.cib().version(), edits));
        var effects = Forecast.of(control.dated(state), command, control.history()::lastDuration);
        var running = effects.stream().filter(effect -> runs(state, effect.resource())).map(PlanCall::sent)
                .toList();
        var starting = effects.stream().filter(effect -> !runs(state, effect.resource())
                && effect.steps().stream().anyMatch(step -> step.task() == Task.START)).map(PlanCall::sent)
                .toList();
        return Reply.ok(new Planned(Optional.of(running), starting, Optional.empty()));
    }

    private static boolean runs(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream()
                .anyMatch(known -> known.activity() instanceof Activity.Active);
    }

    private Optional<Command> request(JsonAt body) {
        var key = UUID.randomUUID().toString();
        if (body.has("move")) {
            var snapshot = ClusterSnapshot.of(control);
            var id = snapshot.top(snapshot.known(body.text("move")));
            RequestPreconditions.toMove(snapshot, id);
            var move = new Command.MoveResource(key, id, snapshot.knownNode(body.text("to")),
                    clock.instant().plus(Call.LONGEST_WAIT), clock.instant());
            ResourceCalls.refuseObstacles(control, move);
            return Optional.of(move);
        }
        if (body.has("restart")) {
            var snapshot = ClusterSnapshot.of(control);
            var id = snapshot.known(body.text("restart"));
            RequestPreconditions.toRestart(snapshot, id);
            return Optional.of(new Command.RestartResource(key, id, clock.instant()));
        }
        return body.maybe("cleanup").map(name -> new Command.Forget(key, Command.What.CLEANUP,
                List.of(ClusterSnapshot.of(control).known(name.text())), List.of(), clock.instant()));
    }

    private static ResourceEffect sent(Forecast.Effect effect) {
        return new ResourceEffect(effect.resource().value(), effect.isNoticed(),
                effect.steps().stream().map(step -> new PlannedStep(step.task().word(), step.node().value()))
                        .toList(),
                effect.interruption().map(time -> Duration.ofMillis(time.toMillis())));
    }
}
