package org.quorate.daemon.loop;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.OutcomeCodec;
import org.quorate.dc.DcEffect;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcEvent.Answer;
import org.quorate.history.EntryNotes;
import org.quorate.history.TimeAlone;
import org.quorate.membership.Membership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits the commands of the DC and of this node to the log, and reports the answers as events. */
public final class LogEffects {

    /** These lines appear under the name Effects in the daemon's log file. */
    private static final Logger LOG = LoggerFactory.getLogger(Effects.class);

    /**
     * How long a command may take to be agreed. Until then it is forwarded to each new leader and applied
     * once. An earlier retry would only add load.
     */
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(30);

    /** The limit for commands that are soon out of date. */
    private static final Duration BRIEF_LIMIT = Duration.ofSeconds(3);

    private final EntryNotes asDc;
    private final Membership membership;
    private final JoinGate joinGate;
    private final Inbox inbox;
    private final FailureOutputs outputs;
    private volatile Supplier<Optional<TimeAlone>> alone = Optional::empty;

    LogEffects(NodeName self, Membership membership, JoinGate joinGate, Inbox inbox, FailureOutputs outputs) {
        asDc = new EntryNotes(self.value(), Map.of());
        this.membership = membership;
        this.joinGate = joinGate;
        this.inbox = inbox;
        this.outputs = outputs;
    }

    /** Sets what this node says of its time without a majority when it joins. */
    public void joinWith(Supplier<Optional<TimeAlone>> account) {
        alone = account;
    }

    /** Runs on the DC's thread, as {@link #transfer} does. */
    void propose(DcEffect.Propose propose, Consumer<DcEvent> answered) {
        var number = propose.proposal();
        membership.log()
                .submit(CommandCodec.encode(propose.command(), asDc), limit(propose.command()))
                .whenComplete((submission, _) -> answered
                        .accept(new DcEvent.ProposalEnded(number, answer(submission))));
    }

    private static Duration limit(Command command) {
        return command.isShortLived() ? BRIEF_LIMIT : SUBMIT_LIMIT;
    }

    private static Answer answer(Submission submission) {
        return switch (submission) {
            case Submission.Agreed(_, var reply) -> switch (OutcomeCodec.decode(reply)) {
                case Outcome.Accepted _,Outcome.Duplicate _ -> Answer.TOOK_EFFECT;
                case Outcome.Refused(var problems) -> {
                    LOG.debug("proposal refused problems={}", problems);
                    yield Answer.CAME_TO_NOTHING;
                }
            };
            case Submission.Refused(var why) -> notAgreed(why);
            case Submission.Unknown(var why) -> notAgreed(why);
        };
    }

    private static Answer notAgreed(String why) {
        LOG.warn("proposal not agreed why=\"{}\"", why);
        return Answer.CAME_TO_NOTHING;
    }

    void transfer(NodeName to) {
        membership.handOver(to);
    }

    /** Runs on the loop's thread. A join or the end of a grace first waits for the {@link JoinGate}. */
    void submit(NodeEffect.Submit submit) {
        if (submit.command() instanceof Command.SilenceNoted noted) {
            joinGate.awaitRejoining(noted.node(), () -> offer(submit));
            return;
        }
        if (submit.command() instanceof Command.NodeJoined) {
            joinGate.await(heard -> {
                switch (heard) {
                    case READY -> offer(submit);
                    case NOT_READY ->
                        inbox.accept(new NodeEvent.NotAnswered(submit,
                                "it hears no majority of voters, or is behind the log"));
                }
            });
            return;
        }
        offer(submit);
    }

    /** Submits a command whose sender looks again anyway, and so needs no answer. */
    void tell(Command command) {
        var _ = membership.log().submit(CommandCodec.encode(command, EntryNotes.NONE), limit(command));
    }

    private void offer(NodeEffect.Submit submit) {
        var entry = CommandCodec.encode(submit.command(), submit.command() instanceof Command.NodeJoined
                ? EntryNotes.NONE.after(alone.get())
                : outputs.notes(submit.command()));
        membership.log().submit(entry, limit(submit.command()))
                .whenComplete((submission, _) -> inbox
                        .accept(answered(submit, submission)));
    }

    private static NodeEvent answered(NodeEffect.Submit submit, Submission submission) {
        return switch (submission) {
            case Submission.Agreed(_, var reply) ->
                new NodeEvent.Answered(submit, OutcomeCodec.decode(reply));
            case Submission.Refused(var why) -> new NodeEvent.NotAnswered(submit, why);
            case Submission.Unknown(var why) -> new NodeEvent.NotAnswered(submit, why);
        };
    }
}
