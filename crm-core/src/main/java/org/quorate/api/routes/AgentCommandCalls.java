package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.callers.ControlCharacters;
import org.quorate.api.callers.Masking;
import org.quorate.api.callers.Oversized;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies;
import org.quorate.codec.ChangeReplies.ToolOutput;
import org.quorate.codec.JsonAt;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.pacemaker.CrmExit;
import org.quorate.pacemaker.Invocation;
import org.quorate.pacemaker.ToolStep;
import org.quorate.pacemaker.Tools;
import org.quorate.state.Access.Right;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;

/**
 * Runs the Pacemaker commands that agents call. {@link Tools} interprets them. This class supplies the state
 * and commits their changes before it replies.
 */
final class AgentCommandCalls {

    private final ClusterControl control;
    private final InstantSource clock;
    private final Means means;

    /** The calls that commit changes. */
    record Means(EditCalls edits, Waiting waiting) {}

    AgentCommandCalls(ClusterControl control, InstantSource clock, Means means) {
        this.control = control;
        this.clock = clock;
        this.means = means;
    }

    Reply run(Call call) throws InterruptedException {
        var body = call.body("v", "command", "arguments", "environment", "files");
        var invocation = new Invocation(body.text("command"), body.list("arguments", JsonAt::text),
                body.texts("environment"), body.texts("files"));
        var origin = new Origin(call.caller().user(), control.view().node().value(), invocation.command());
        try {
            call.caller().require(Right.READ);
            for (int attempt = 1; attempt <= EditCalls.ATTEMPTS; attempt++) {
                var state = LocalClusters.shown(control);
                var seen = call.caller().has(Right.ADMIN) ? state : Masking.of(state);
                var now = clock.instant();
                var step = Tools.run(invocation, LocalClusters.of(control, seen, now),
                        LocalClusters.around(control, call, now));
                if (!(step instanceof ToolStep.Edits(var edits, _)) || edits.isEmpty()
                        || means.edits().commit(state.cib(),
                                new EditCalls.Change(call.caller(), UUID.randomUUID().toString(),
                                        edits, origin, "requested with "
                                                + invocation.command())) == EditCalls.Effect.TAKEN) {
                    return reply(done(call, step));
                }
            }
            return reply(Tools.failed(invocation, CrmExit.OLD,
                    "the configuration keeps changing; try again"));
        } catch (CallRefusal refusal) {
            return reply(refused(invocation, refusal.reply()));
        }
    }

    /** Commits the step's change and returns the step. */
    private ToolStep done(Call call, ToolStep step) throws InterruptedException {
        var caller = call.caller();
        switch (step) {
            case ToolStep.Says _,ToolStep.Edits _ -> {
                // nothing is left to commit
            }
            case ToolStep.Reads _,ToolStep.Writes _,ToolStep.WritesFirst _ -> {
                // the caller reads and writes files
            }
            case ToolStep.Submits(var change, _) ->
                submit(caller, change.command(UUID.randomUUID().toString()));
            case ToolStep.Attributes attributes -> submit(caller, attributes(attributes));
            case ToolStep.Fences fences -> fence(call, fences);
            case ToolStep.Settles settles -> settle(call, settles);
        }
        return step;
    }

    private void settle(Call call, ToolStep.Settles settles) throws InterruptedException {
        if (settles.change().isPresent()) {
            submit(call.caller(), settles.change().get().command(UUID.randomUUID().toString()));
        }
        if (!means.waiting().watch().until(call, () -> ClusterSnapshot.of(control).isSettled(),
                settles.limit())) {
            throw new CallRefusal(Reply.UNSURE, "",
                    "the cluster has not settled within " + settles.limit().toSeconds() + " s; see crm "
                            + "status");
        }
    }

    /** Marks the node so that the DC fences it. The mark ends with the node's incarnation. */
    private void fence(Call call, ToolStep.Fences fences) throws InterruptedException {
        var target = fences.target();
        submit(call.caller(), attributes(
                new ToolStep.Attributes(target, new TreeMap<>(Map.of("terminate", "true")), Duration.ZERO,
                        fences.then())));
        if (!means.waiting().watch().until(call, () -> isFenced(target), fences.limit())) {
            throw new CallRefusal(Reply.UNSURE, "node " + target, "has not been fenced within "
                    + fences.limit().toSeconds() + " s; crm status says why");
        }
    }

    private boolean isFenced(NodeName node) {
        var status = control.state().nodes().get(node);
        return status == null || status.presence() == NodeStatus.Presence.FENCED
                || !status.attributes().containsKey("terminate");
    }

    private Command attributes(ToolStep.Attributes wanted) {
        ControlCharacters.refuseInNames(wanted.values().keySet());
        Oversized.refuseAttributes(control.state(), wanted.node(), wanted.values());
        return AttributeChange.of(control.state(), wanted.node(), wanted.values(), wanted.delay(),
                clock.instant());
    }

    private void submit(Caller caller, Command command) throws InterruptedException {
        if (!control.view().quorum().isQuorate()) {
            throw new CallRefusal(Reply.UNAVAILABLE, "", "this node is cut off from the majority");
        }
        means.waiting().submitting().submit(caller, command);
    }

    private static ToolStep.Says refused(Invocation call, Reply reply) {
        var problems = JsonAt.root(reply.body()).as(ChangeReplies.Refused.class).problems();
        var exit = switch (reply.status()) {
            case Reply.INVALID -> CrmExit.CONFIG;
            case Reply.UNAVAILABLE -> CrmExit.QUORUM;
            case Reply.FORBIDDEN -> CrmExit.INSUFFICIENT_PRIV;
            case Reply.UNSURE -> CrmExit.TIMEOUT;
            default -> CrmExit.ERROR;
        };
        return Tools.failed(call, exit, problems.stream().map(AgentCommandCalls::line)
                .collect(Collectors.joining("; ")));
    }

    private static String line(Problem problem) {
        return problem.path().isEmpty() ? problem.message() : problem.path() + ": " + problem.message();
    }

    private static Reply reply(ToolStep step) {
        return switch (step) {
            case ToolStep.Says says -> reply(says, "", "", "");
            case ToolStep.Reads(var path) -> reply(ToolStep.Says.NOTHING, path, "", "");
            case ToolStep.Writes(var path, var content, var then) -> reply(then, "", path, content);
            case ToolStep.WritesFirst(var path, var content) ->
                reply(ToolStep.Says.NOTHING, path, path, content);
            case ToolStep.Settles(_, _, var then) -> reply(then, "", "", "");
            case ToolStep.Edits(_, var then) -> reply(then, "", "", "");
            case ToolStep.Submits(_, var then) -> reply(then, "", "", "");
            case ToolStep.Attributes(_, _, _, var then) -> reply(then, "", "", "");
            case ToolStep.Fences(_, _, var then) -> reply(then, "", "", "");
        };
    }

    private static Reply reply(ToolStep.Says says, String reads, String writes, String content) {
        return Reply.ok(new ToolOutput(says.exit().code(), says.out(), says.error(), reads, writes, content));
    }
}
