package org.quorate.crmsh.commands.session;

import java.nio.file.Files;
import java.util.List;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.model.Problem;

/** Turns a reply of the daemon into its body, or into an error for the user. */
public record Replies(DaemonPlace place) {

    public static final String NOT_RUNNING = "quorated is not running";

    public static final String NO_CLUSTER = "this machine is in no cluster yet: it has no "
            + DaemonPlace.SETTINGS
            + "\n  make one: crm cluster init\n  join one: type 'crm cluster token' on one of its nodes";
    private static final int NOT_AGREED = 503;
    private static final int OUTCOME_UNKNOWN = 504;

    JsonAt body(CallResult reply) {
        // Handled before the switch: the JVM's first pattern switch takes longer than a short command.
        if (reply instanceof CallResult.Done(var body)) {
            return body;
        }
        return switch (reply) {
            case CallResult.Done done -> done.body();
            case CallResult.Refused(var status, var problems) -> throw refusal(status, problems);
            case CallResult.Unreachable(var why) -> throw notRunning(why);
            case CallResult.Interrupted() -> throw Refusal.because("stopped waiting; the request continues");
            case CallResult.Broken(var why) ->
                throw Refusal.because("the daemon's answer was incomplete (" + why
                        + "); whether it was done is not known. Its log: " + place.log());
        };
    }

    private static Refusal refusal(int status, List<Problem> problems) {
        if (!problems.isEmpty()) {
            return Refusal.of(problems);
        }
        return Refusal.because(switch (status) {
            case NOT_AGREED -> "the cluster did not agree: it has no quorum, or has not elected the "
                    + "node that decides (the DC); nothing changed";
            case OUTCOME_UNKNOWN -> "it is unknown whether it was done; look at crm status or crm "
                    + "changes before you try again";
            default -> "the daemon refused (HTTP " + status + ")";
        });
    }

    Refusal notRunning(String why) {
        if (place.remote().isPresent()) {
            return Refusal.because(
                    place.remote().get() + " cannot be used: " + why + "; see 'api' in quorated.conf(5)");
        }
        if (why.contains("Permission denied")) {
            return Refusal.because("you may not use " + place.socket()
                    + ": be root, or a member of the group that the daemon's settings name (callers)");
        }
        if (Files.exists(place.settings()) && !Files.isReadable(place.settings())) {
            return Refusal.because(place.settings() + " cannot be read, so the daemon's socket is not known;"
                    + " be root, or set QUORATE_SOCKET");
        }
        if (place.isInNoCluster()) {
            return Refusal.because(NOT_RUNNING + ", and " + NO_CLUSTER);
        }
        return Refusal.because(NOT_RUNNING + " on this node: nobody answers at " + place.socket()
                + " (" + why + ")\n  its log:  " + place.log() + "\n  start it: crm cluster start");
    }
}
