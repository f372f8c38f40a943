package org.quorate.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agent.ExitCode;
import org.quorate.decision.Explain;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.Progress;
import org.quorate.state.Refusals;
import org.quorate.state.Silence;
import org.quorate.state.VoterChange;
import org.quorate.state.Warrant;
import org.quorate.state.WitnessStanding;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Action;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/** Turns a log entry into events. Every node applies the same log, so every node gets the same events. */
public final class EntryEvents {

    /** The transient attributes by which an operator gives an order. Agents set the others. */
    private static final Set<String> ORDERS = Set.of("standby", "maintenance", "terminate");

    private final AppliedEntry entry;
    private final int mostActions;
    private final List<HistoryEvent> events = new ArrayList<>();

    private EntryEvents(AppliedEntry entry, int mostActions) {
        this.entry = entry;
        this.mostActions = mostActions;
    }

    /**
     * The events of an entry; none if it had no effect.
     *
     * @param mostActions how many actions of a transition are listed
     */
    public static List<HistoryEvent> of(AppliedEntry entry, int mostActions) {
        var chronicle = new EntryEvents(entry, mostActions);
        if (entry.isAccepted()) {
            chronicle.tell(entry.command());
        }
        return chronicle.events;
    }

    private void tell(Command command) {
        switch (command) {
            case Command.EditConfiguration edit -> events.add(event(Kind.CONFIGURATION,
                    "configuration " + entry.after().cib().version() + ", by " + who(edit.origin())));
            case Command.NodeJoined joined -> node(joined.node(), "joined");
            case Command.NodeLost lost -> lost(lost);
            case Command.NodeLeaving(var node, _, _) ->
                node(node, "is leaving: its resources are moved away first");
            case Command.NodeRestarting(var node, _, var window, _) -> node(node,
                    "restarts its daemon while its resources keep running; it has " + Durations.text(window));
            case Command.NodeLeft(var node, _, _) -> node(node, "left");
            case Command.RaiseLevel(var level, _) -> routine("every node knows feature level " + level);
            case Command.TurnOnGraces _ -> routine("graces are on" + by());
            case Command.TermsTaken taken -> routine("node " + taken.node() + " has taken its terms"
                    + (taken.unguarded().isEmpty() ? "" : "; only fencing would end " + taken.unguarded()));
            case Command.SilenceNoted(var node, _, var silence, _) ->
                node(node, silence instanceof Silence.Lasted(var length)
                        ? "has not come back within the grace of " + Durations.text(length)
                        : "is off, as its fence device reports, so it needs no grace");
            case Command.AllowanceAsked(var node, _, var length, _) -> node(node, length.isZero()
                    ? "can take its resources down within the usual time again"
                    : "needs " + Durations.text(length)
                            + " more to take its resources down, and takeovers wait for that");
            case Command.StallsReported _,Command.CalmReported _ -> events.add(DetectionMark.of(entry));
            case Command.FreezeAnnounced(var node, _, var grace, _) -> frozen(node, grace);
            case Command.WitnessReported(var node, _, var standing, _) -> witnessed(node, standing);
            case Command.PlugSeen(var plug, _) -> events.add(
                    event(plug.finding().refutes() ? Kind.NODE : Kind.ROUTINE, plug.words()).on(plug.node()));
            case Command.ConfirmDead dead ->
                node(dead.node(), "is off, as " + who(dead.origin()) + " confirmed");
            case Command.AdoptTransition(var transition, _) -> adopted(transition);
            case Command.ActionResult result -> entry.before().progress().transition().action(result.action())
                    .ifPresent(action -> ended(action, result.result()));
            case Command.ActionResults(var results, _) -> results.stream()
                    .filter(result -> isEndedBy(result, entry.before(), entry.after())).forEach(this::tell);
            case Command.MonitorChanged changed -> monitored(changed);
            case Command.SetAttributes set -> attributed(set);
            case Command.ChangeAccess change ->
                events.add(event(Kind.REQUEST, ActionWords.of(change.change()) + by()));
            case Command.Drill drill -> events.add(DrillMark.request(entry, drill, by()));
            case Command.SetLinks _ -> events.add(event(Kind.REQUEST, "the links are changed" + by()));
            case Command.Forget forget -> forgotten(forget);
            case Command.MoveResource move -> request(move.resource(), "is to move to " + move.to());
            case Command.RestartResource restart -> request(restart.resource(), "is to be restarted");
            case Command.SetFailcount set ->
                request(set.resource(), "has its fail count on " + set.node() + " set to " + set.count());
            case Command.ClearRequests clear -> request(clear.resource(), "has its requests cleared");
            case Command.ChangeVoters change -> events.add(event(Kind.NODE,
                    "voters: " + words(change.change()) + ", by " + who(change.origin()))
                    .on(change.change().voter()));
            case Command.VoterAdmitted admitted -> node(admitted.voter(), "votes from now on");
            case Command.FormPair _ -> routine("the two nodes are a pair: one can go on alone");
            case Command.WentAlone went -> wentAlone(went);
            case Command.Inquiry _ -> routine("a node is asked to validate resources");
            case Command.InquiryAnswered _ -> routine("a node has validated resources");
            case Command.VotersSettled _ -> routine("the change of voters has settled");
        }
    }

    /** Whether a result had an effect. In a batch of results some may have none. */
    public static boolean isEndedBy(Command.ActionResult result, ClusterState before, ClusterState after) {
        return before.progress().ending(result.action()).isEmpty()
                && after.progress().ending(result.action()).isPresent();
    }

    private void lost(Command.NodeLost lost) {
        var text = "node " + lost.node() + " is lost: " + lost.why();
        var detection = Owners.timings(entry.before().configuration()).failureDetection();
        // The services of a restarting node run on while its daemon is silent.
        var silence = Optional.ofNullable(entry.before().nodes().get(lost.node()))
                .filter(known -> known.presence() != NodeStatus.Presence.RESTARTING)
                .flatMap(known -> SilenceText.length(lost.why(),
                        Durations.longer(detection, Duration.between(known.since(), lost.at()))));
        events.add(event(Kind.NODE_LOST, text).on(lost.node())
                .with(Fact.UNNOTICED, Durations.text(silence.orElse(detection))));
    }

    private void wentAlone(Command.WentAlone went) {
        for (var other : entry.after().voters().awaited()) {
            if (went.warrant() != Warrant.OUT && entry.after().nodes().containsKey(other.name())) {
                events.add(event(Kind.NODE_LOST, "node " + other.name() + " is off: "
                        + (went.warrant() == Warrant.FENCED ? "fenced with " : "") + went.how())
                        .on(other.name())
                        .with(Fact.DEVICE, went.warrant() == Warrant.FENCED ? went.how() : ""));
            }
        }
        node(went.node(), "goes on as the only voter");
    }

    private void attributed(Command.SetAttributes set) {
        events.add(event(
                by().isEmpty() || Collections.disjoint(set.values().keySet(), ORDERS)
                        ? Kind.ROUTINE
                        : Kind.REQUEST,
                "attributes of " + set.node() + ": " + set.values().keySet() + by()).on(set.node()));
    }

    private void forgotten(Command.Forget forget) {
        var text = EnumWords.word(forget.what()) + " of " + all(forget.resources(), "all resources") + " on "
                + all(forget.nodes(), "all nodes");
        events.add(event(Kind.REQUEST, text + by()).about(
                forget.resources().stream().flatMap(id -> entry.family(id).stream()).distinct().toList()));
    }

    private String by() {
        return entry.notes().author().isEmpty() ? "" : ", by " + entry.notes().author();
    }

    private static String who(ConfigurationChange.Origin origin) {
        return origin.user() + " on " + origin.node();
    }

    private static String all(List<?> some, String none) {
        return some.isEmpty() ? none : String.join(", ", some.stream().map(Object::toString).toList());
    }

    private static String words(VoterChange change) {
        return switch (change) {
            case VoterChange.Add _ -> change.voter() + " is being added as a voter";
            case VoterChange.Remove _ -> change.voter() + " is being removed as a voter";
            case VoterChange.Replace replace -> change.voter() + " is to return with an empty log"
                    + (replace.successor().equals(change.voter()) ? "" : ", as " + replace.successor());
        };
    }

    // ----- transitions

    private void adopted(Transition transition) {
        var former = entry.before().progress().transition();
        var fresh = transition.actions().stream().filter(action -> former.action(action.id()).isEmpty())
                .toList();
        var notable = fresh.stream().filter(action -> isNotable(action.work())).toList();
        var others = fresh.size() - notable.size();
        var parts = new ArrayList<String>();
        if (!notable.isEmpty() || others == 0) {
            parts.add(notable.size() + (notable.size() == 1 ? " action" : " actions"));
        }
        if (others > 0) {
            parts.add(others + (others == 1 ? " probe or monitor" : " probes and monitors"));
        }
        long id = transition.id();
        events.add(event(Kind.TRANSITION, "transition " + id + ": " + String.join(" and ", parts)).in(id));
        notable.stream().limit(mostActions).forEach(action -> events.add(about(action, event(Kind.PLANNED,
                "  " + ActionWords.line(action.work()) + ": " + Explain.text(action.reason())))));
        if (notable.size() > mostActions) {
            events.add(event(Kind.PLANNED, "  and " + (notable.size() - mostActions) + " more").in(id));
        }
    }

    private static boolean isNotable(Work work) {
        return switch (work) {
            case Work.Run run -> run.task() != Work.Task.MONITOR && run.task() != Work.Task.NOTIFY;
            case Work.Cancel _ -> false;
            case Work.Fence _ -> true;
        };
    }

    private HistoryEvent about(Action action, HistoryEvent event) {
        var placed = switch (action.work()) {
            case Work.Run run -> event.on(run.node()).about(entry.family(run.resource()));
            case Work.Cancel cancel -> event.on(cancel.node()).about(entry.family(cancel.resource()));
            case Work.Fence fence -> event.on(fence.target()).with(Fact.DEVICE, fence.device().value());
        };
        return placed.in(action.id().transition()).with(Fact.OPERATION, ActionWords.verb(action.work()));
    }

    // ----- results

    private void ended(Action action, OpRecord record) {
        var work = action.work();
        var what = ActionWords.line(work);
        var took = " after " + Durations.text(record.took());
        boolean isProbe = work instanceof Work.Run run && run.isProbe();
        boolean hasFailed = entry.after().progress().ending(action.id())
                .equals(Optional.of(Progress.Ending.FAILED))
                && !(work instanceof Work.Run probe && isProbe && Refusals
                        .ofProbe(entry.after().resource(probe.resource()).on(probe.node())).isPresent());
        HistoryEvent event;
        if (isProbe && isActive(record) && !record.isDegraded()) {
            event = ending(Kind.RESULT, record, what + " found it running" + took);
        } else if (hasFailed && !(isProbe && isActive(record))) {
            event = ending(Kind.FAILURE, record, what + " FAILED" + took + ": " + result(record))
                    .with(Fact.OUTPUT, entry.notes().output(EntryNotes.key(action.id())));
        } else if (record.isDegraded()) {
            event = ending(Kind.DEGRADED, record, what + ": " + result(record));
        } else if (!isActive(record) && !(isProbe && record.exit() == ExitCode.NOT_RUNNING.number())) {
            // Nothing is recovered after a failed notification, or after a probe whose agent is missing.
            event = ending(Kind.DEGRADED, record, what + " FAILED" + took + ": " + result(record));
        } else if (isNotable(work)) {
            event = ending(Kind.RESULT, record, what + " is done" + took);
        } else {
            event = ending(Kind.ROUTINE, record, what + ": " + result(record));
        }
        events.add(about(action, event));
    }

    private static boolean isActive(OpRecord record) {
        return ExitCode.of(record.exit()).isHealthy();
    }

    private void monitored(Command.MonitorChanged changed) {
        var record = changed.result();
        var key = changed.operation();
        var activity = entry.after().resource(changed.resource()).on(changed.node()).activity();
        boolean hasFailed = !isActive(record)
                || (activity instanceof Activity.Failing failing && failing.key().equals(key));
        var kind = hasFailed ? Kind.FAILURE : record.isDegraded() ? Kind.DEGRADED : Kind.RESULT;
        var text = key + " of " + changed.resource() + " on " + changed.node() + ": " + result(record);
        var interval = Durations.parse(key.substring(key.lastIndexOf('_') + 1) + "ms").orElse(Duration.ZERO);
        var output = entry.notes().output(EntryNotes.key(changed.resource().value()));
        events.add(ending(kind, record, text).on(changed.node()).about(entry.family(changed.resource()))
                .with(Fact.OPERATION, "monitor").with(Fact.OUTPUT, output)
                .with(Fact.UNNOTICED, Durations.text(interval.plus(record.took()))));
    }

    /** Formats a result, as in {@code exit 1 (error), address in use}. */
    public static String result(OpRecord record) {
        var why = record.exitReason();
        return switch (record.status()) {
            case DONE -> "exit " + record.exit() + " (" + ExitCode.of(record.exit()).text() + ")"
                    + (why.isEmpty() ? "" : ", " + why);
            case TIMED_OUT -> why.isEmpty() ? "it took too long" : why;
            case NOT_INSTALLED -> why.isEmpty() ? "not installed" : why;
            case PAUSED -> "it was paused";
            case COULD_NOT_RUN -> why.isEmpty() ? "it could not be run" : why;
        };
    }

    // ----- events

    private HistoryEvent ending(Kind kind, OpRecord record, String text) {
        return HistoryEvent.of(entry.index(), record.at(), kind, text)
                .with(Fact.EXIT, Integer.toString(record.exit()))
                .with(Fact.TOOK, Durations.text(record.took()))
                .with(Fact.STATUS, EnumWords.word(record.status()));
    }

    private void node(NodeName node, String text) {
        events.add(event(Kind.NODE, "node " + node + " " + text).on(node));
    }

    private void request(ResourceId resource, String text) {
        events.add(event(Kind.REQUEST, resource + " " + text + by()).about(entry.family(resource)));
    }

    private void routine(String text) {
        events.add(event(Kind.ROUTINE, text));
    }

    private HistoryEvent event(Kind kind, String text) {
        return HistoryEvent.of(entry.index(), entry.command().at(), kind, text);
    }

    private void frozen(NodeName node, Duration grace) {
        node(node, grace.isZero()
                ? "has its usual graces again"
                : "has a grace of " + Durations.text(grace) + " for a freeze that its cloud has announced");
    }

    private void witnessed(NodeName node, WitnessStanding standing) {
        var before = Witnesses.standing(entry.before(), node);
        if (!standing.fault().equals(before.fault())) {
            node(node,
                    standing.fault().isEmpty()
                            ? "has no more trouble with the witness"
                            : "has trouble with the witness: " + standing.fault());
        }
        if (standing.hasSubmitted() != before.hasSubmitted()) {
            routine("node " + node + (standing.hasSubmitted() ? " submits to" : " withdraws from")
                    + " the witness");
        }
    }
}
