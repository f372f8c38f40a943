package org.quorate.daemon;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.ExitCode;
import org.quorate.api.ActionWords;
import org.quorate.model.Durations;
import org.quorate.model.Printable;
import org.quorate.decision.Explain;
import org.quorate.state.Action;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Transition;
import org.quorate.state.VoterChange;
import org.quorate.state.Work;

/**
 * What an agreed command means to an operator, in words: every node tells the same story, for every node
 * applies the same log.
 */
final class Chronicle {

    /** So many actions of one transition are told. */
    private static final int MOST_ACTIONS = 30;

    private static final int OK = 0;
    private static final int NOT_RUNNING = 7;

    /** How much a line matters. */
    enum Weight {
        /** Somebody should look. */
        WRONG,
        /** Part of the story. */
        TOLD,
        /** What is as expected, and often. */
        USUAL
    }

    /** One line of the log. */
    record Line(Weight weight, String text) {}

    private final List<Line> lines = new ArrayList<>();

    private Chronicle() {}

    /** What there is to say of a command that was applied to {@code before}; nothing when it did nothing. */
    static List<Line> of(ClusterState before, Command command, Applied applied) {
        var chronicle = new Chronicle();
        if (applied.outcome() instanceof Outcome.Accepted) {
            chronicle.tell(before, command, applied.state());
        }
        return chronicle.lines;
    }

    private void tell(ClusterState before, Command command, ClusterState after) {
        switch (command) {
            case Command.EditConfiguration edit -> told("configuration " + after.cib().version() + ", by "
                    + edit.origin().user() + " on " + edit.origin().node());
            case Command.NodeJoined(var node, var incarnation, _, _, _) ->
                told("node " + node + " joined (incarnation " + incarnation + ")");
            case Command.NodeLost(var node, var incarnation, var why, _) ->
                wrong("node " + node + " is lost (incarnation " + incarnation + "): " + why);
            case Command.NodeLeaving(var node, _, _) ->
                told("node " + node + " is leaving: what runs there is moved away first");
            case Command.NodeRestarting(var node, _, var window, _) -> told("node " + node
                    + " restarts its daemon, and what runs there runs on; it has " + Durations.text(window));
            case Command.NodeLeft(var node, _, _) -> told("node " + node + " left");
            case Command.ConfirmDead dead -> told("node " + dead.node() + " is off, as "
                    + dead.origin().user() + " on " + dead.origin().node() + " confirmed");
            case Command.AdoptTransition(var transition, _) -> adopted(before, transition);
            case Command.ActionResult result -> before.progress().transition().action(result.action())
                    .ifPresent(action -> ended(action.work(), result.result()));
            case Command.ActionResults(var results, _) -> results.stream()
                    .filter(result -> isEndedBy(result, before, after))
                    .forEach(result -> tell(before, result, after));
            case Command.MonitorChanged changed -> monitored(changed);
            case Command.SetAttributes attributes -> usual("attributes of " + attributes.node() + ": "
                    + attributes.values().keySet());
            case Command.Forget forget -> told(switch (forget.what()) {
                case CLEANUP -> "failures are forgotten of ";
                case REFRESH -> "it is looked again for ";
            } + all(forget.resources(), "all resources") + " on " + all(forget.nodes(), "all nodes"));
            case Command.MoveResource move -> told(move.resource() + " is to move to " + move.to());
            case Command.RestartResource restart -> told(restart.resource() + " is to be restarted");
            case Command.ClearRequests clear -> told("requests on " + clear.resource() + " are ended");
            case Command.ChangeVoters change -> told("voters: " + words(change.change()) + ", by "
                    + change.origin().user() + " on " + change.origin().node());
            case Command.VoterAdmitted admitted -> told("node " + admitted.voter() + " votes from now on");
            case Command.Inquiry _ -> usual("a node is asked to validate resources");
            case Command.InquiryAnswered _ -> usual("a node has validated resources");
            case Command.VotersSettled _ -> usual("the change of voters has settled");
        }
    }

    /** One of several that were told together may have had no effect. */
    static boolean isEndedBy(Command.ActionResult result, ClusterState before, ClusterState after) {
        return before.progress().ending(result.action()).isEmpty()
                && after.progress().ending(result.action()).isPresent();
    }

    private static String all(List<?> some, String none) {
        return some.isEmpty() ? none : String.join(", ", some.stream().map(Object::toString).toList());
    }

    private static String words(VoterChange change) {
        return switch (change) {
            case VoterChange.Add _ -> change.voter() + " is to vote";
            case VoterChange.Remove _ -> change.voter() + " is to vote no more";
            case VoterChange.Replace _ -> change.voter() + " is to return with an empty log";
        };
    }

    // ----- transitions

    private void adopted(ClusterState before, Transition transition) {
        var fresh = transition.actions().stream()
                .filter(action -> before.progress().transition().action(action.id()).isEmpty()).toList();
        var notable = fresh.stream().filter(action -> isNotable(action.work())).toList();
        var others = fresh.size() - notable.size();
        var parts = new ArrayList<String>();
        if (!notable.isEmpty() || others == 0) {
            parts.add(notable.size() + (notable.size() == 1 ? " action" : " actions"));
        }
        if (others > 0) {
            parts.add(others + (others == 1 ? " probe or monitor" : " probes and monitors"));
        }
        told("transition " + transition.id() + ": " + String.join(" and ", parts));
        notable.stream().limit(MOST_ACTIONS).forEach(this::planned);
        if (notable.size() > MOST_ACTIONS) {
            told("  and " + (notable.size() - MOST_ACTIONS) + " more");
        }
    }

    private static boolean isNotable(Work work) {
        return switch (work) {
            case Work.Run run -> run.task() != Work.Task.MONITOR && run.task() != Work.Task.NOTIFY;
            case Work.Cancel _ -> false;
            case Work.Fence _ -> true;
        };
    }

    private void planned(Action action) {
        told("  " + ActionWords.line(action.work()) + ": " + Explain.text(action.reason()));
    }

    // ----- results

    private void ended(Work work, OpRecord record) {
        var took = " after " + Durations.text(record.took());
        boolean isWell = switch (work) {
            case Work.Run run when run.isProbe() -> record.exit() == NOT_RUNNING || isActive(record);
            case Work.Run run when run.isRecurring() -> isActive(record);
            case Work.Run _,Work.Cancel _,Work.Fence _ -> record.exit() == OK;
        };
        var what = ActionWords.line(work);
        if (!isWell) {
            wrong(what + " FAILED" + took + ": " + result(record));
        } else if (record.isDegraded()) {
            wrong(what + ": " + result(record));
        } else if (work instanceof Work.Run run && run.isProbe() && isActive(record)) {
            told(what + " found it running" + took);
        } else if (isNotable(work)) {
            told(what + " is done" + took);
        } else {
            usual(what + ": " + result(record));
        }
    }

    private static boolean isActive(OpRecord record) {
        return ExitCode.of(record.exit()).isWell();
    }

    private void monitored(Command.MonitorChanged changed) {
        var what = changed.operation() + " of " + changed.resource() + " on " + changed.node() + ": "
                + result(changed.result());
        if (isActive(changed.result()) && !changed.result().isDegraded()) {
            told(what);
        } else {
            wrong(what);
        }
    }

    /** {@code exit 1 (error), address in use}. */
    static String result(OpRecord record) {
        var why = record.exitReason();
        return switch (record.status()) {
            case DONE -> "exit " + record.exit() + " (" + ExitCode.of(record.exit()).text() + ")"
                    + (why.isEmpty() ? "" : ", " + why);
            case TIMED_OUT -> why.isEmpty() ? "it took too long" : why;
            case NOT_INSTALLED -> why.isEmpty() ? "not installed" : why;
            case COULD_NOT_RUN -> why.isEmpty() ? "it could not be run" : why;
        };
    }

    // ----- lines

    private void wrong(String text) {
        lines.add(new Line(Weight.WRONG, Printable.line(text)));
    }

    private void told(String text) {
        lines.add(new Line(Weight.TOLD, Printable.line(text)));
    }

    private void usual(String text) {
        lines.add(new Line(Weight.USUAL, Printable.line(text)));
    }
}
