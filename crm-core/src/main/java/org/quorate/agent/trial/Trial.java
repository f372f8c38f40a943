package org.quorate.agent.trial;

import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.trial.TriedAgent.Answer;

/**
 * Tests an agent. It starts, monitors, kills and stops the resource as a cluster would, and checks each exit
 * code. A resource that already runs is left alone. Otherwise nothing runs at the end.
 */
public final class Trial {

    private static final String STOP_NEEDED = "with 0: a node on which a stop fails is fenced";

    private final Contract contract;
    private final TriedAgent subject;
    private final Consumer<TrialFinding> findings;

    private Trial(Contract contract, TriedAgent subject, Consumer<TrialFinding> findings) {
        this.contract = contract;
        this.subject = subject;
        this.findings = findings;
    }

    /** The highest role to test. */
    public enum Roles {
        STARTED, PROMOTED
    }

    /** What to do if the resource seems to run before the trial. */
    public enum Manners {
        LEAVE_ALONE, STOP_FIRST
    }

    /**
     * Runs the whole trial.
     *
     * @param findings receives the result of each step as soon as it is known
     */
    public static void run(Contract contract, Roles roles, Manners manners, TriedAgent subject,
            Consumer<TrialFinding> findings) {
        var trial = new Trial(contract, subject, findings);
        if (manners == Manners.STOP_FIRST) {
            trial.mustEnd("stop before start", AgentAction.STOP, STOP_NEEDED);
            trial.seesItStopped(contract.monitorAction() + " before start");
        } else if (!trial.isFree()) {
            return;
        }
        if (trial.mustEnd("start", AgentAction.START, "with 0 once it runs")) {
            trial.seesItRun(contract.monitorAction());
            trial.mustEnd("start again", AgentAction.START,
                    "with 0, as it runs already: a cluster that lost the"
                            + " first answer asks again");
            if (roles == Roles.PROMOTED) {
                trial.promoted();
            }
            trial.killed();
        }
        trial.stopped();
    }

    /** Whether the resource is not running yet. */
    private boolean isFree() {
        var step = contract.monitorAction() + " before start";
        if (subject.ask(AgentAction.MONITOR) instanceof Answer.Ended(int status, var said)
                && (contract.isUp(status) || status == 8)) {
            findings.accept(TrialFinding.wrong(step, ended(status, said)
                    + ": it runs, though nothing was started. If"
                    + " it does, nothing was done to it: stop it first, or say 'crm -F ra ...' to have it"
                    + " stopped. If it does not, its "
                    + contract.monitorAction()
                    + " cannot fail, and the cluster would never notice that it is down. "
                    + right("with " + contract.stopped() + " while it is stopped")));
            return false;
        }
        seesItStopped(step);
        return true;
    }

    /** Checks that the metadata lists the mandatory actions (OCF 1.1, section 4). */
    public static TrialFinding described(AgentMetadata metadata) {
        var step = AgentAction.META_DATA.word();
        var missing = Stream.of(AgentAction.START, AgentAction.STOP, AgentAction.MONITOR,
                AgentAction.META_DATA, AgentAction.VALIDATE_ALL).filter(action -> !metadata.supports(action))
                .map(AgentAction::word).toList();
        return missing.isEmpty()
                ? TrialFinding.right(step)
                : TrialFinding.odd(step, "it does not list " + String.join(", ", missing)
                        + " among its actions, which every agent must support");
    }

    /** Checks that the agent accepts its parameters. */
    public static TrialFinding validated(TriedAgent subject) {
        var step = AgentAction.VALIDATE_ALL.word();
        var answer = subject.ask(AgentAction.VALIDATE_ALL);
        return switch (answer) {
            case Answer.Ended(int status, _) when status == 0 -> TrialFinding.right(step);
            case Answer.Ended(int status, _) when status == 3 -> TrialFinding.odd(step,
                    "it has no such action, so wrong parameters show only when a start fails");
            case Answer.Ended _,Answer.None _ -> TrialFinding.wrong(step, of(answer) + ". "
                    + right("with 0 if its parameters are valid: change them, or fix what it reports"));
        };
    }

    private void promoted() {
        if (mustEnd("promote", AgentAction.PROMOTE, "with 0 once it is promoted")) {
            var step = contract.monitorAction() + " promoted";
            var answer = subject.ask(AgentAction.MONITOR);
            findings.accept(answer instanceof Answer.Ended(int status, _) && (status == 8 || status == 191)
                    ? TrialFinding.right(step)
                    : TrialFinding.wrong(step, of(answer) + ". " + right("with 8 while it is promoted")));
        }
        mustEnd("demote", AgentAction.DEMOTE, "with 0 once it runs without being promoted");
        seesItRun(contract.monitorAction() + " demoted");
    }

    private void killed() {
        if (subject.kill() == 0) {
            return;
        }
        var step = contract.monitorAction() + " when killed";
        var answer = subject.ask(AgentAction.MONITOR);
        boolean isMissed = answer instanceof Answer.Ended(int status, _) && (contract.isUp(status)
                || status == 8);
        findings.accept(isMissed
                ? missed(step, of(answer))
                : answer instanceof Answer.None(var why)
                        ? TrialFinding.wrong(step, why)
                        : TrialFinding.right(step));
        mustEnd("stop when killed", AgentAction.STOP, STOP_NEEDED);
        if (mustEnd("start when killed", AgentAction.START,
                "with 0 once it runs, even if the killed process left files behind")) {
            seesItRun(contract.monitorAction() + " when recovered");
        }
    }

    /** An OCF resource need not be a process, so this is only a warning. An init script runs a service. */
    private TrialFinding missed(String step, String answer) {
        var killed = answer + ", though its processes were killed";
        return contract == Contract.LSB
                ? TrialFinding.wrong(step, killed + ": the cluster would never notice that it is down. "
                        + right("with 3 where nothing runs; look for the process, not for a file"))
                : TrialFinding.odd(step,
                        killed + ". That is right for a resource that is not a process, such as an "
                                + "address. For a service, a crash would never be noticed");
    }

    private void stopped() {
        mustEnd("stop", AgentAction.STOP, STOP_NEEDED);
        mustEnd("stop again", AgentAction.STOP,
                "with 0, as it is stopped already: otherwise the cluster fences the node");
        seesItStopped(contract.monitorAction() + " after stop");
        var left = subject.running();
        if (!left.isEmpty()) {
            findings.accept(TrialFinding.wrong("nothing left", "stop left running: " + String.join(", ", left)
                    + "; they were killed. Stop must wait until they have exited, or two nodes "
                    + "may run the service"));
            subject.kill();
        }
    }

    /** Runs an action and checks for exit code 0, the only correct one for all actions but monitor. */
    private boolean mustEnd(String step, AgentAction action, String right) {
        var answer = subject.ask(action);
        boolean isRight = answer instanceof Answer.Ended(int status, _) && status == 0;
        findings.accept(
                isRight
                        ? TrialFinding.right(step)
                        : TrialFinding.wrong(step, of(answer) + ". " + right(right)));
        return isRight;
    }

    private void seesItRun(String step) {
        var answer = subject.ask(AgentAction.MONITOR);
        findings.accept(answer instanceof Answer.Ended(int status, _) && contract.isUp(status)
                ? TrialFinding.right(step)
                : TrialFinding.wrong(step, of(answer) + ". " + right("with 0 while it runs: otherwise the "
                        + "cluster restarts it again and again")));
    }

    private void seesItStopped(String step) {
        var answer = subject.ask(AgentAction.MONITOR);
        var right = right("with " + contract.stopped() + " while it is stopped");
        findings.accept(switch (answer) {
            case Answer.Ended(int status, _) when status == contract.stopped() -> TrialFinding.right(step);
            case Answer.Ended(int status, var said) when contract.isDown(status) -> TrialFinding.odd(step,
                    ended(status, said) + ", which means that it died and left a file behind. " + right);
            case Answer.Ended(int status, _) when contract.isUp(status) -> TrialFinding.wrong(step, of(answer)
                    + ", though it is stopped: its " + contract.monitorAction()
                    + " cannot fail, and the cluster would"
                    + " never notice that it is down. " + right);
            case Answer.Ended _,Answer.None _ -> TrialFinding.wrong(step, of(answer) + ". " + right);
        });
    }

    private static String of(Answer answer) {
        return switch (answer) {
            case Answer.Ended(int status, var said) -> ended(status, said);
            case Answer.None(var why) -> why;
        };
    }

    private static String ended(int status, String said) {
        return "it exited with " + status + (said.isEmpty() ? "" : " (" + said + ")");
    }

    private static String right(String what) {
        return "It must exit " + what;
    }
}
