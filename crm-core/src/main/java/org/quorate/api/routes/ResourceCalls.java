package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.DecisionView;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.codec.ChangeReplies.RequestEnd;
import org.quorate.codec.ChangeReplies.Requested;
import org.quorate.codec.JsonAt;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.Request;

/** One-time requests on a resource, such as a move. A caller can wait for their end. */
final class ResourceCalls {

    private static final Duration MOVE_LIMIT = Duration.ofMinutes(10);
    private static final Duration NO_WAIT = Duration.ZERO;

    private final ClusterControl control;
    private final InstantSource clock;
    private final CommandSubmitter submitting;
    private final Watch watch;

    ResourceCalls(ClusterControl control, InstantSource clock, Waiting waiting) {
        this.control = control;
        this.clock = clock;
        submitting = waiting.submitting();
        watch = waiting.watch();
    }

    Reply move(Call call) throws InterruptedException {
        var body = call.body("v", "key", "resource", "to", "limit", "wait", "client");
        long began = System.nanoTime();
        var before = ClusterSnapshot.of(control);
        var id = before.top(before.known(body.text("resource")));
        RequestPreconditions.toMove(before, id);
        var to = body.maybe("to").map(node -> before.knownNode(node.text()))
                .orElseGet(() -> best(before, id));
        var wait = Call.wait(body, "wait", NO_WAIT);
        var at = clock.instant();
        var until = at.plus(Call.wait(body, "limit", MOVE_LIMIT));
        if (!before.state().keys().holds(body.text("key", "")) && before.isAt(id, to)) {
            return new Answering(Committed.NOTHING, id, to.value(), began).ended(RequestEnd.UNNECESSARY,
                    List.of(id + " runs on " + to + " already"));
        }
        var asked = new Command.MoveResource(Call.key(body), id, to, until, at);
        refuseObstacles(control, asked);
        var effect = submitting.submit(call.caller(), asked);
        var answer = new Answering(effect, id, to.value(), began);
        if (wait.isZero()) {
            return answer.ended(RequestEnd.ACCEPTED, List.of());
        }
        boolean isOver = isOver(call, effect, id, Request.Move.class, wait);
        var after = ClusterSnapshot.of(control);
        return isOver && after.isAt(id, to)
                ? answer.ended(RequestEnd.MOVED, List.of(id + " runs on " + to))
                : answer.ended(isOver ? RequestEnd.FAILED : RequestEnd.WAITING, troubles(after, id));
    }

    static void refuseObstacles(ClusterControl control, Command.MoveResource move) {
        var obstacles = control.moveObstacles(move);
        if (!obstacles.isEmpty()) {
            throw new CallRefusal(Reply.CONFLICT, "resource " + move.resource(),
                    "it would not move to " + move.to() + ": " + String.join("; ", obstacles));
        }
    }

    /** What is known of a request before it has ended. Only a move has a node to go to. */
    private record Answering(Committed committed, ResourceId id, String to, long beganNanos) {

        Reply ended(RequestEnd how, List<String> says) {
            var took = Duration.ofNanos(System.nanoTime() - beganNanos);
            return Reply.ok(new Requested(committed, id.value(), how, says, Optional.of(took), to));
        }
    }

    /** The allowed node with the best score, among those where the resource does not run. */
    private static NodeName best(ClusterSnapshot snapshot, ResourceId id) {
        var judged = snapshot.decision().resources().getOrDefault(id, DecisionView.Judgement.NONE);
        var best = new ArrayList<NodeName>();
        var score = Score.MINUS_INFINITY;
        for (var entry : judged.nodes().entrySet()) {
            var node = entry.getKey();
            var status = snapshot.state().nodes().get(node);
            boolean isHere = snapshot.isAt(id, node);
            boolean may = status != null && status.isMember() && entry.getValue().total().value() >= 0
                    && !snapshot.nodeIs(node, "standby");
            if (!isHere && may && (best.isEmpty() || entry.getValue().total().compareTo(score) > 0)) {
                best.clear();
                best.add(node);
                score = entry.getValue().total();
            }
        }
        if (best.isEmpty()) {
            throw new CallRefusal(Reply.CONFLICT, "resource " + id, "there is no other node that may run it");
        }
        return best.getFirst();
    }

    /** Waits until this node has applied the request and the request has ended. */
    private boolean isOver(Call call, Committed effect, ResourceId id, Class<? extends Request> kind,
            Duration wait)
            throws InterruptedException {
        long index = effect.index().orElse(0L);
        return watch.until(call, () -> {
            var state = control.state();
            return state.position().index() >= index
                    && state.resource(id).requests().stream().noneMatch(kind::isInstance);
        }, wait);
    }

    /** Describes the obstacles to a request. */
    private List<String> troubles(ClusterSnapshot snapshot, ResourceId id) {
        var says = new ArrayList<String>();
        for (var primitive : snapshot.primitives(id)) {
            snapshot.state().resource(primitive).nodes().forEach((node, known) -> {
                if (known.activity() instanceof Activity.Failing(_, var key)) {
                    says.add(primitive + ": " + key + " failed on " + node
                            + reason(known.operations().get(key)));
                } else if (known.activity() instanceof Activity.StopFailed) {
                    says.add(primitive + " could not be stopped on " + node);
                }
                known.failures().forEach((key, failed) -> says.add(primitive + ": " + key + " failed "
                        + failed.count() + " times on " + node + reason(failed.last())));
            });
        }
        var judged = snapshot.decision().resources().getOrDefault(id, DecisionView.Judgement.NONE);
        judged.blocked().forEach(reason -> says.add(control.words(reason)));
        snapshot.open().forEach(action -> says.add(ActionWords.line(action.work()) + " has not ended"));
        return says;
    }

    private static String reason(org.quorate.state.@org.jspecify.annotations.Nullable OpRecord result) {
        return result == null || result.exitReason().isEmpty() ? "" : " (" + result.exitReason() + ")";
    }

    Reply restart(Call call) throws InterruptedException {
        var body = call.body("v", "key", "resource", "wait", "client");
        long began = System.nanoTime();
        var before = ClusterSnapshot.of(control);
        var id = before.known(body.text("resource"));
        var wait = Call.wait(body, "wait", NO_WAIT);
        if (!before.state().keys().holds(body.text("key", ""))) {
            RequestPreconditions.toRestart(before, id);
        }
        var effect = submitting.submit(call.caller(),
                new Command.RestartResource(Call.key(body), id, clock.instant()));
        var answer = new Answering(effect, id, "", began);
        if (wait.isZero()) {
            return answer.ended(RequestEnd.ACCEPTED, List.of());
        }
        boolean isOver = isOver(call, effect, id, Request.Restart.class, wait);
        var after = ClusterSnapshot.of(control);
        return isOver && after.primitives(id).stream().allMatch(after::isActiveAnywhere)
                ? answer.ended(RequestEnd.RESTARTED, List.of(id + " was restarted"))
                : answer.ended(isOver ? RequestEnd.FAILED : RequestEnd.WAITING, troubles(after, id));
    }

    Reply clear(Call call) throws InterruptedException {
        var body = call.body("v", "key", "resource", "client");
        var id = ClusterSnapshot.of(control).known(body.text("resource"));
        return submitting.committed(call.caller(),
                new Command.ClearRequests(Call.key(body), id, clock.instant()));
    }

    Reply failcount(Call call) throws InterruptedException {
        var body = call.body("v", "key", "resource", "node", "operation", "count", "client");
        var snapshot = ClusterSnapshot.of(control);
        long count = body.whole("count");
        if (count < 0 || count > Failures.INFINITY) {
            throw new CallRefusal(Reply.MALFORMED, "count", "must be from 0 to " + Failures.INFINITY);
        }
        return submitting.committed(call.caller(),
                new Command.SetFailcount(Call.key(body), snapshot.known(body.text("resource")),
                        snapshot.knownNode(body.text("node")), body.text("operation", ""), (int) count,
                        clock.instant()));
    }

    Reply forget(Call call) throws InterruptedException {
        var body = call.body("v", "key", "what", "resources", "nodes", "wait", "client");
        var snapshot = ClusterSnapshot.of(control);
        var named = body.list("resources", JsonAt::text).stream().map(snapshot::known).toList();
        var nodes = body.list("nodes", JsonAt::text).stream().map(snapshot::knownNode).toList();
        var resources = named.isEmpty() ? List.copyOf(snapshot.state().resources().keySet()) : named;
        var what = body.field("what").word(Command.What.class);
        var wait = Call.wait(body, "wait", NO_WAIT);
        var effect = submitting.submit(call.caller(),
                new Command.Forget(Call.key(body), what, resources, nodes, clock.instant()));
        if (wait.isZero()) {
            return Reply.ok(
                    new Requested(effect, "", RequestEnd.ACCEPTED, List.of(), Optional.empty(), ""));
        }
        long index = effect.index().orElse(0L);
        boolean settled = watch.until(call, () -> {
            var now = ClusterSnapshot.of(control);
            return now.state().position().index() >= index
                    && (named.isEmpty() ? now.isSettled() : now.isSettled(named));
        }, wait);
        var says = new ArrayList<String>();
        ClusterSnapshot.of(control).open()
                .forEach(action -> says.add(ActionWords.line(action.work()) + " has not ended"));
        return Reply.ok(new Requested(effect, "", settled ? RequestEnd.SETTLED : RequestEnd.WAITING,
                settled ? List.of() : says, Optional.empty(), ""));
    }
}
