package org.quorate.api.routes;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Caller;
import org.quorate.api.control.AgentXml;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterControl.Answer;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.codec.CommandCodec;
import org.quorate.history.EntryNotes;
import org.quorate.membership.AgreedLog;
import org.quorate.state.Access.Right;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.ownership.Witnesses;

/** Submits the commands of callers to the log, if they have the right, and waits for their outcome. */
final class CommandSubmitter {

    /** After this time the outcome is reported as unknown. */
    static final Duration LIMIT = Duration.ofSeconds(10);

    private static final Duration SLACK = Duration.ofSeconds(2);
    /** How long to wait for this node to apply an answered command. After a start it may replay its log. */
    private static final Duration CATCH_UP = Duration.ofSeconds(5);

    /** How long to wait for owners to confirm the terms that a command has changed. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(10);

    private final ClusterControl control;

    CommandSubmitter(ClusterControl control) {
        this.control = control;
    }

    /** Throws {@link CallRefusal} if the command had no effect or its outcome is unknown. */
    Committed submit(Caller caller, Command command) throws InterruptedException {
        return switch (said(caller, command)) {
            case Outcome.Accepted(var index) -> Committed.at(index);
            case Outcome.Duplicate() -> Committed.BEFORE;
            case Outcome.Refused(var problems) -> throw new CallRefusal(Reply.CONFLICT, problems);
        };
    }

    /**
     * Returns the outcome after this node has applied the command, so the caller's next query sees it. If it
     * changes the terms of owners, as maintenance does, they have confirmed that too, or are lost.
     * Throws {@link CallRefusal} if the command was not agreed or its outcome is unknown.
     */
    Outcome said(Caller caller, Command command) throws InterruptedException {
        check(caller, command);
        var said = agreed(caller, command);
        new Watch(control).until(() -> control.state().position().index() >= said.index(), CATCH_UP);
        if (said.outcome() instanceof Outcome.Accepted(var index)) {
            new Watch(control).until(() -> TermsChanges.awaited(control.state(), index).isEmpty()
                    && Witnesses.withdrawing(control.state(), command.at()).isEmpty(),
                    CONFIRMATION);
        }
        return said.outcome();
    }

    /** An edit names the version that it is for, so the log refuses it if this check has seen another. */
    void check(Caller caller, Command command) {
        var cib = control.state().cib();
        if (!caller.has(Right.ADMIN) && command instanceof Command.EditConfiguration edit
                && edit.baseVersion() != cib.version()) {
            throw new CallRefusal(Reply.CONFLICT, "configuration", "it has just changed; try again");
        }
        caller.rights().objection(cib.current(), command, AgentXml::selected).ifPresent(why -> {
            throw caller.refusal(why);
        });
    }

    private Answer.Said agreed(Caller caller, Command command) throws InterruptedException {
        var author = Audit.author(control, caller);
        if (CommandCodec.encode(command, EntryNotes.NONE.by(author)).length > AgreedLog.LONGEST_COMMAND) {
            throw new CallRefusal(Reply.TOO_LARGE, "", "the command is longer than "
                    + AgreedLog.LONGEST_COMMAND
                    + " bytes, and nothing changed; split it into several commits");
        }
        return switch (answer(command, author)) {
            case Answer.Said said -> said;
            case Answer.NotAgreed(var why) -> throw new CallRefusal(Reply.UNAVAILABLE, "",
                    "the cluster did not commit the request, nothing changed: " + cause(why));
            case Answer.Unsure(var why) -> throw new CallRefusal(Reply.UNSURE, "",
                    "it is unknown whether the cluster committed the request; check before you repeat it: "
                            + cause(why));
        };
    }

    /** Without quorum the log's own reason only says that this node is not the leader. */
    private String cause(String why) {
        return control.view().quorum().isQuorate()
                ? why
                : "this node has no quorum; see crm status, and try again when it has, or on a node that has";
    }

    private Answer answer(Command command, String author) throws InterruptedException {
        try {
            return control.submit(command, author, LIMIT).toCompletableFuture().get(
                    LIMIT.plus(SLACK).toMillis(),
                    TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return new Answer.Unsure("no answer within " + LIMIT.plus(SLACK).toSeconds() + " s");
        }
    }

    /** The reply of a call that only commits. */
    Reply committed(Caller caller, Command command) throws InterruptedException {
        return Reply.ok(submit(caller, command));
    }

}
