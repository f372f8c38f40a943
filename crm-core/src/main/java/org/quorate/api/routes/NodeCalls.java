package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.ControlCharacters;
import org.quorate.api.callers.Oversized;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterControl.Departure;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.Departed;
import org.quorate.codec.ClusterReplies.DepartureEnd;
import org.quorate.membership.Incarnation;
import org.quorate.model.Limits;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;

/** The calls about nodes. */
final class NodeCalls {

    private static final Duration STOP_LIMIT = Duration.ofMinutes(2);
    private static final Duration SLACK = Duration.ofSeconds(2);

    private final ClusterControl control;
    private final InstantSource clock;
    private final CommandSubmitter submitting;

    NodeCalls(ClusterControl control, InstantSource clock, CommandSubmitter submitting) {
        this.control = control;
        this.clock = clock;
        this.submitting = submitting;
    }

    Reply attributes(Call call) throws InterruptedException {
        var body = call.body("v", "key", "node", "values", "client");
        var node = ClusterSnapshot.of(control).knownNode(body.text("node"));
        body.field("values");
        ControlCharacters.refuseInNames(body.texts("values").keySet());
        Oversized.refuseAttributes(control.state(), node, body.texts("values"));
        return submitting.committed(call.caller(),
                new Command.SetAttributes(Call.key(body), node, body.texts("values"),
                        clock.instant()));
    }

    Reply confirmDead(Call call) throws InterruptedException {
        var body = call.body("v", "key", "node", "incarnation", "client");
        var snapshot = ClusterSnapshot.of(control);
        var node = snapshot.knownNode(body.text("node"));
        var life = body.has("incarnation")
                ? new Incarnation(body.amount("incarnation"))
                : snapshot.state().incarnation(node);
        var origin = call.origin(control.view().node(), body);
        return submitting.committed(call.caller(),
                new Command.ConfirmDead(Call.key(body), node, life, origin, clock.instant()));
    }

    Reply stop(Call call) throws InterruptedException {
        var body = call.body("v", "key", "message", "client", "wait");
        var limit = Call.wait(body, "wait", STOP_LIMIT);
        refuseUnmanaged(ClusterSnapshot.of(control));
        var why = Limits.shortened(body.text("message", ""), Limits.MESSAGE);
        var said = why.isEmpty()
                ? "asked by " + call.caller().user()
                : why + " (" + call.caller().user() + ")";
        Audit.record(control, call, "this node is asked to leave");
        return departed(call, control.leave(said, limit), limit);
    }

    /** The daemon exits and its resources keep running. The caller starts it again. */
    Reply restart(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "wait");
        var limit = Call.wait(body, "wait", STOP_LIMIT);
        Audit.record(control, call, "this daemon is asked to restart");
        return departed(call, control.restart(limit), limit);
    }

    private static Reply departed(Call call, CompletionStage<Departure> stage, Duration limit)
            throws InterruptedException {
        return Reply.ok(switch (departure(call, stage, limit)) {
            case Departure.Left() -> new Departed(DepartureEnd.LEFT, List.of());
            case Departure.Leaving(var waitingFor) -> new Departed(DepartureEnd.LEAVING, waitingFor);
            case Departure.Stays(var reason) -> new Departed(DepartureEnd.STAYS, List.of(reason));
        });
    }

    /** Refuses to leave while unmanaged resources run here. They would run on unmonitored. */
    private static void refuseUnmanaged(ClusterSnapshot snapshot) {
        var unmanaged = snapshot.state().resources().keySet().stream()
                .filter(id -> snapshot.state().configuration().resource(id).isPresent()
                        && !snapshot.isManaged(id))
                .filter(id -> snapshot.running(id).stream()
                        .anyMatch(running -> running.node().equals(snapshot.view().node().value())))
                .map(ResourceId::value).toList();
        if (!unmanaged.isEmpty()) {
            throw new CallRefusal(Reply.CONFLICT, "node " + snapshot.view().node(), String.join(", ",
                    unmanaged)
                    + " runs here and is unmanaged or in maintenance, so that it would not be stopped; end"
                    + " the maintenance, stop it by hand, or keep it running while the daemon restarts with"
                    + " crm cluster restart");
        }
    }

    private static Departure departure(Call call, CompletionStage<Departure> stage, Duration limit)
            throws InterruptedException {
        Departure unknown = new Departure.Leaving(List.of("the daemon did not report its progress"));
        var departure = stage.exceptionally(_ -> unknown).toCompletableFuture();
        var reported = new CountDownLatch(1);
        var _ = departure.thenRun(reported::countDown);
        call.await(part -> reported.await(part.toNanos(), TimeUnit.NANOSECONDS), limit.plus(SLACK));
        return departure.getNow(unknown);
    }

}
