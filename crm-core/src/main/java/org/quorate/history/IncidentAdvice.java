package org.quorate.history;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import org.quorate.agent.ExitCode;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.state.OpRecord;

/** Says what an operator can change so that an incident does not recur, or ends sooner. */
public final class IncidentAdvice {

    private static final int MOST_LINES = 12;
    /** Failures that are detected faster than this get no advice on detection time. */
    private static final Duration SLOW = Duration.ofSeconds(5);

    private IncidentAdvice() {}

    public static List<String> of(Incident incident) {
        var advice = new LinkedHashSet<String>();
        var cause = incident.cause();
        if (incident.isDrill()
                && incident.timeline().stream().skip(1).noneMatch(e -> e.kind() == Kind.FAILURE)
                && incident.outages().stream().allMatch(outage -> outage.end() == Incident.End.RECOVERED)) {
            return List.of("Nothing: this was a drill. Its own report has the outage that clients saw.");
        }
        if (cause.kind() == Kind.NODE_LOST) {
            advice.add("Check the power, network and load of " + cause.node()
                    + ". Once it is back, read its log: crm history log " + cause.node()
                    + ". If it only stalled, raise failure-detection.");
        }
        if (!cause.fact(Fact.VERSION).isEmpty()) {
            advice.add("A commit changed " + cause.resource() + " just before. Check it: crm changes show "
                    + cause.fact(Fact.VERSION));
        }
        var failures = incident.timeline().stream().filter(event -> event.kind() == Kind.FAILURE).toList();
        failures.forEach(failure -> advice.add(remedy(failure)));
        if (Durations.parse(cause.fact(Fact.UNNOTICED)).filter(time -> time.compareTo(SLOW) >= 0)
                .isPresent()) {
            advice.add("To notice this sooner, lower " + (cause.kind() == Kind.NODE_LOST
                    ? "failure-detection, or find what kept the cluster without a DC."
                    : "the monitor interval of " + cause.resource() + "."));
        }
        incident.outages().stream().filter(outage -> outage.end() == Incident.End.NOT_YET)
                .map(Incident.Outage::resource)
                .forEach(id -> advice.add("See what keeps " + id + " down: crm resource why " + id));
        failures.stream().map(HistoryEvent::resource).filter(id -> !id.isEmpty()).forEach(
                id -> advice.add("When the cause is fixed, reset the failcount: crm resource cleanup " + id));
        return advice.stream().limit(MOST_LINES).toList();
    }

    private static String remedy(HistoryEvent failure) {
        var id = failure.resource();
        var node = failure.node();
        var operation = failure.fact(Fact.OPERATION);
        if (id.isEmpty()) {
            return "Check the address and login of the fence device " + failure.fact(Fact.DEVICE) + ". If "
                    + node + " is certainly off: crm node confirm-dead " + node;
        }
        if (failure.fact(Fact.STATUS).equals(EnumWords.word(OpRecord.Status.TIMED_OUT))) {
            return "Find what delays the " + operation + " of " + id
                    + ", or raise its timeout: crm configure edit " + id;
        }
        var exit = failure.fact(Fact.EXIT);
        return switch (exit.matches("\\d{1,3}") ? ExitCode.of(Integer.parseInt(exit)) : ExitCode.ERROR) {
            case NOT_INSTALLED -> "Install the agent and software of " + id + " on " + node
                    + ", or keep it away: crm resource ban " + id + " " + node;
            case ARGS, CONFIGURED -> "Correct the parameters of " + id + ": crm configure edit " + id
                    + ". To see who set them: crm changes blame " + id;
            case PERMISSION -> "Give the agent of " + id + " the permissions that it needs on " + node + ".";
            case UNIMPLEMENTED -> "The agent of " + id + " has no " + operation + ". Use another agent.";
            case NOT_RUNNING -> "The cluster did not stop " + id + ". Look for a crash, the OOM killer or a"
                    + " manual stop in the system log of " + node + ".";
            case OK, PROMOTED, DEGRADED, DEGRADED_PROMOTED ->
                "Something outside the cluster changed the role of " + id + " on " + node + ". Disable it.";
            case ERROR, FAILED_PROMOTED -> "Fix what the agent reports for the " + operation + " of " + id
                    + ". To record each step of its next run: crm resource trace " + id;
        };
    }
}
