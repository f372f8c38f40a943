package org.quorate.history;

import java.util.Map;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Printable;
import org.quorate.state.Access;
import org.quorate.state.Attributes;
import org.quorate.state.Command;
import org.quorate.state.work.Work;

/** Formats actions as text. */
public final class ActionWords {

    private ActionWords() {}

    /** One word: start, probe, fence, ... */
    public static String verb(Work work) {
        return switch (work) {
            case Work.Run run when run.isProbe() -> "probe";
            case Work.Run run -> run.task().word();
            case Work.Cancel _ -> "cancel";
            case Work.Fence _ -> "fence";
        };
    }

    /** Describes an action, as in {@code start ip on n2}. */
    public static String line(Work work) {
        return switch (work) {
            case Work.Run run -> verb(run) + " " + run.resource() + " on " + run.node();
            case Work.Cancel(var node, _, var resource, var key) ->
                "cancel " + key + " of " + resource + " on " + node;
            case Work.Fence(var target, _, var by, var device, _, var kind) ->
                "fence " + target + " by " + device + " from " + by + switch (kind) {
                    case REBOOT -> "";
                    case OFF -> ", which leaves it off";
                };
        };
    }

    /**
     * Describes a running action, as in {@code starting on n2}. Its agent may tell more in one of the node's
     * attributes.
     */
    public static String ongoing(Work.Run run, Map<String, String> attributes) {
        return (run.isProbe() ? "probing on " : switch (run.task()) {
            case START -> "starting on ";
            case STOP -> "stopping on ";
            case MONITOR -> "monitoring on ";
            case PROMOTE -> "promoting on ";
            case DEMOTE -> "demoting on ";
            case NOTIFY -> "notifying on ";
            case RELOAD -> "reloading on ";
            case MIGRATE_TO -> "migrating from ";
            case MIGRATE_FROM -> "migrating to ";
        }) + run.node() + Attributes.value(attributes, "progress-" + run.resource())
                .map(progress -> ": " + Printable.line(progress)).orElse("");
    }

    static String of(Access.Change change) {
        return switch (change) {
            case Access.ConfirmAcl() -> "ACLs are enforced whenever enable-acl=true";
            case Access.Grant(var name, var token, _) ->
                "token " + name + " is made, with the right " + EnumWords.word(token.right());
            case Access.Revoke(var name) -> "token " + name + " is revoked";
        };
    }

    public static String of(Command.Drill drill) {
        return switch (drill.fault()) {
            case SERVICE -> "the processes of " + drill.resource() + " on " + drill.node() + " are killed";
            case DAEMON -> "the daemon of " + drill.node() + " is killed, and started again";
            case SILENCE ->
                "the heartbeats of " + drill.node() + " are dropped for " + Durations.text(drill.length());
            case FENCE -> drill.node() + " is fenced";
        };
    }
}
