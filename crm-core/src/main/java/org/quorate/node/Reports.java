package org.quorate.node;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.HoldMachine;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/** Reports the results of this node's actions, and remembers them until they are in the log. */
final class Reports {

    /** The limit on a stored exit reason, in characters. It leaves room for the cause and a remedy. */
    private static final int LONGEST_REASON = 1000;

    private Reports() {}

    static void actionEnded(NodeStep step, NodeEvent.ActionEnded ended) {
        var action = step.cluster().progress().transition().action(ended.action());
        if (!step.state.actions().begun().contains(ended.action())) {
            return;
        }
        if (action.isEmpty()) {
            step.state = step.state.withActions(step.state.actions().forget(ended.action()));
            return;
        }
        var digest = step.state.actions().digests().getOrDefault(ended.action(), "");
        var outcome = isWrittenOff(step, action.get().work(), ended.outcome().code())
                ? new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "cleaned up, and not found running", "")
                : ended.outcome();
        var record = withReloadable(step, action.get(), ended,
                record(step, ended.action(), outcome, ended.took(), digest));
        if (!step.holdsLease() && hasFoundSomething(action.get().work(), record)) {
            step.state = step.state.withActions(step.state.actions().forget(ended.action()));
            return;
        }
        if (action.get().work() instanceof Run run && hasFoundSomething(run, record)) {
            Calls.of(step.state, run).ifPresent(call -> step.state = step.state
                    .withActions(step.state.actions().startedWith(run.resource(), call.parameters())));
        }
        var well = isSuccess(action.get().work(), record);
        step.state = step.state.withActions(step.state.actions().end(ended.action(), well));
        if (well && action.get().work() instanceof Run run && run.isProbe()) {
            HoldUpdates.tell(step, run.resource(), HoldMachine.Event.FOUND_STOPPED);
        }
        report(step, action.get(), record);
    }

    /**
     * Whether the operator has cleaned up a removed resource here, and its probe does not find it running.
     * The operator's word then counts. Otherwise one whose agent always fails would stay for ever.
     */
    private static boolean isWrittenOff(NodeStep step, Work work, ExitCode code) {
        if (!(work instanceof Run run) || !run.isProbe() || code.isHealthy()
                || code == ExitCode.FAILED_PROMOTED
                || step.cluster().configuration().primitive(run.resource()).isPresent()) {
            return false;
        }
        // Only a cleanup leaves an entry that knows nothing. A node that has just joined has none.
        var known = step.cluster().resource(run.resource()).nodes().get(step.self());
        return known != null && known.activity() instanceof Activity.Unknown;
    }

    /**
     * Adds the reloadable parameters, unless the definition changed during the action. In that case, values
     * that the agent never got would count as in force.
     */
    private static OpRecord withReloadable(NodeStep step, Action action, NodeEvent.ActionEnded ended,
            OpRecord record) {
        return !ended.reloadable().isEmpty() && action.work() instanceof Run run
                && Calls.digest(step.state, run).equals(record.digest())
                        ? record.with(record.digest(), Calls.reloadable(step.state, run, ended.reloadable()))
                        : record;
    }

    /** Answers a probe from the hold. The agent would miss the address, and freeze beside the service. */
    static void foundPaused(NodeStep step, Action probe, Run run, AgentCall call) {
        var actions = step.state.actions();
        var digest = actions.digests().getOrDefault(probe.id(), "");
        step.state = step.state
                .withActions(actions.startedWith(run.resource(), call.parameters()).end(probe.id(), false));
        report(step, probe,
                new OpRecord(probe.id(), 0, OpRecord.Status.PAUSED, step.now.wall(), Duration.ZERO, "",
                        digest));
    }

    static void report(NodeStep step, Action action, OpRecord record) {
        LogSubmissions.inOrder(step, new Command.ActionResult(action.id(), step.self(), step.mine(), record,
                step.now.wall()));
    }

    /**
     * Whether a probe found anything but "not running". That is reported only under a lease; otherwise the
     * probe is repeated.
     */
    private static boolean hasFoundSomething(Work work, OpRecord record) {
        return work instanceof Run run && run.isProbe() && ExitCode.of(record.exit()) != ExitCode.NOT_RUNNING;
    }

    /** Whether this node may run the following actions before the result is in the log. */
    private static boolean isSuccess(Work work, OpRecord record) {
        var code = ExitCode.of(record.exit());
        return switch (work) {
            case Run run when run.isProbe() -> code == ExitCode.NOT_RUNNING;
            case Run run when run.isRecurring() && run.role() == org.quorate.model.Role.PROMOTED ->
                code == ExitCode.PROMOTED || code == ExitCode.DEGRADED_PROMOTED;
            case Run run when run.isRecurring() -> code == ExitCode.OK || code == ExitCode.DEGRADED;
            case Run _,Work.Cancel _,Work.Fence _ -> code == ExitCode.OK;
        };
    }

    static OpRecord record(NodeStep step, ActionId action, AgentOutcome outcome, Duration took,
            String digest) {
        var at = step.now.wall();
        return switch (outcome) {
            case AgentOutcome.Exited(var code, var why, _) ->
                new OpRecord(action, code.number(), OpRecord.Status.DONE, at, took, shortened(why), digest);
            case AgentOutcome.TimedOut(var after, var why, _) -> new OpRecord(action, outcome.code().number(),
                    OpRecord.Status.TIMED_OUT, at, took, shortened(
                            "timed out after " + after.toMillis() + " ms"
                                    + (why.isEmpty() ? "" : ": " + why)),
                    digest);
            case AgentOutcome.NotInstalled(var why) -> new OpRecord(action, outcome.code().number(),
                    OpRecord.Status.NOT_INSTALLED, at, took, shortened(why), digest);
            case AgentOutcome.CouldNotRun(var why) -> new OpRecord(action, outcome.code().number(),
                    OpRecord.Status.COULD_NOT_RUN, at, took, shortened(why), digest);
        };
    }

    private static String shortened(String text) {
        return text.length() <= LONGEST_REASON ? text : text.substring(0, LONGEST_REASON);
    }

    /** Drops the results that are in the log or can no longer have an effect. */
    static void settle(NodeStep step) {
        Predicate<ActionId> open = id -> isOpen(step, id);
        step.state = step.state.withActions(step.state.actions().keeping(open));
        forgetStopped(step, open);
        for (var asked : step.state.actions().questions().keySet()) {
            if (!open.test(asked)) {
                TakeoverGate.withdraw(step, asked);
            }
        }
        LogSubmissions.settle(step, open);
    }

    /** Whether the log still expects the action's result. */
    private static boolean isOpen(NodeStep step, ActionId id) {
        var progress = step.cluster().progress();
        return progress.ending(id).isEmpty() && progress.transition().action(id).isPresent();
    }

    /** Forgets the started resources that are now known to be stopped here and have no pending start. */
    private static void forgetStopped(NodeStep step, Predicate<ActionId> open) {
        var actions = step.state.actions();
        if (actions.started().isEmpty() || !actions.begun().stream().allMatch(open)) {
            return;
        }
        var starting = new TreeSet<ResourceId>();
        Stream.of(actions.begun(), actions.succeeded(), actions.failed()).flatMap(Set::stream).filter(open)
                .flatMap(id -> step.cluster().progress().transition().action(id).stream())
                .forEach(action -> {
                    if (action.work() instanceof Run run && run.isStart()) {
                        starting.add(run.resource());
                    }
                });
        var stopped = new TreeSet<ResourceId>();
        for (var resource : actions.started().keySet()) {
            if (!starting.contains(resource) && isKnownStopped(step, resource)) {
                stopped.add(resource);
            }
        }
        step.state = step.state.withActions(actions.withoutStarted(stopped));
    }

    /** A removed resource leaves the state as soon as it runs nowhere, so its absence also means stopped. */
    private static boolean isKnownStopped(NodeStep step, ResourceId resource) {
        return step.cluster().resource(resource).on(step.self()).activity() instanceof Activity.Inactive
                || (!step.cluster().resources().containsKey(resource)
                        && step.cluster().definition(resource).isEmpty());
    }
}
