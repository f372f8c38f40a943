package org.quorate.api.routes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.CodecException;
import org.quorate.codec.QueryReplies.Judged;
import org.quorate.codec.RehearsalReplies.Comeback;
import org.quorate.codec.RehearsalReplies.LossCase;
import org.quorate.codec.RehearsalReplies.ServiceFate;
import org.quorate.codec.RehearsalReplies.Survived;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.decision.rehearsal.Loss;
import org.quorate.decision.rehearsal.Survival;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.status.Assessment;

/** What further losses would do, and what the last one did. */
final class OutlookCalls {

    /** After this time, the cases that are left are counted and not played. */
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private final ClusterControl control;
    private final InstantSource clock;
    private final OneAtATime turn = new OneAtATime("survive");
    private final Outlooks outlooks;

    OutlookCalls(ClusterControl control, InstantSource clock, Outlooks outlooks) {
        this.outlooks = outlooks;
        this.control = control;
        this.clock = clock;
    }

    static Survival survival(ClusterControl control, ClusterState state, Instant now) {
        return new Survival(control.dated(state), now, control.votersAtSetUp(),
                control.history()::lastDuration,
                control.history().reaction());
    }

    Reply outlook(Call call) {
        call.onlyQuery();
        var status = StatusMaking.of(control, clock.instant());
        var outlook = outlooks.of(status);
        var assessment = Assessment.of(status, outlook);
        return Reply.ok(new Judged(call.caller().user(), call.caller().rights().right(), assessment.level(),
                assessment.reasons(), outlook));
    }

    Reply survive(Call call) throws InterruptedException {
        call.onlyQuery("losses");
        var losses = call.query("losses").orElse("2");
        if (!List.of("1", "2").contains(losses)) {
            throw new CodecException("should be 1 or 2", "query losses");
        }
        return turn.answer(call, () -> {
            if (!control.view().quorum().isQuorate()) {
                throw new CallRefusal(Reply.UNAVAILABLE, "",
                        "this node has no quorum, so there is nothing left to lose; see crm status");
            }
            var survival = survival(control, control.state(), clock.instant());
            var all = Stream.concat(survival.losses().stream().map(List::of),
                    losses.equals("1") ? Stream.empty() : survival.pairs().stream()).toList();
            long deadline = System.nanoTime() + LIMIT.toNanos();
            var cases = all.stream().takeWhile(_ -> System.nanoTime() - deadline < 0)
                    .map(lost -> new LossCase(lost.stream().map(Loss::text).toList(),
                            survival.after(lost).stream()
                                    .map(fate -> sent(fate, Optional.empty(), Optional.empty())).toList()))
                    .toList();
            return Reply.ok(
                    new Survived(cases, all.size() - cases.size(), cases.size() >= survival.losses().size()));
        });
    }

    static ServiceFate sent(Fate fate, Optional<Duration> outage, Optional<Duration> lateOutage) {
        var back = fate.back();
        var comeback = new Comeback(back.map(Fate.Back::after), back.map(Fate.Back::sooner),
                back.map(Fate.Back::later), back.filter(Fate.Back::lacksFencing).isPresent());
        return new ServiceFate(fate.service().value(), fate.nodes().stream().map(NodeName::value).toList(),
                fate.why(), comeback, outage, lateOutage);
    }

}
