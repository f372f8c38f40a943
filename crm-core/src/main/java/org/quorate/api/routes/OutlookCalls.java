package org.quorate.api.routes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.OutlookJson;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.decision.rehearsal.Loss;
import org.quorate.decision.rehearsal.Survival;
import org.quorate.model.text.EnumWords;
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
        var fields = Reply.fields().put("user", call.caller().user())
                .put("right", EnumWords.word(call.caller().rights().right()))
                .put("level", EnumWords.word(assessment.level()))
                .put("problems", Json.texts(assessment.reasons()))
                .putAll(OutlookJson.json(outlook));
        return Reply.ok(fields);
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
                    .<Json>map(lost -> Json.object()
                            .put("lost", Json.texts(lost.stream().map(Loss::text).toList()))
                            .put("services", Json.list(survival.after(lost), fate -> json(fate).done()))
                            .done())
                    .toList();
            return Reply.ok(
                    Reply.fields().put("cases", new Json.Arr(cases)).put("omitted", all.size() - cases.size())
                            .put("complete", cases.size() >= survival.losses().size()));
        });
    }

    static Json.Fields json(Fate fate) {
        var fields = Json.object().put("service", fate.service().value())
                .put("nodes", Json.texts(fate.nodes())).putUnlessEmpty("why", fate.why());
        fate.back().ifPresent(back -> fields.put("after", millis(back.after()))
                .put("sooner", millis(back.sooner())).put("later", millis(back.later()))
                .putUnlessEmpty("fencingUnknown", Json.of(back.lacksFencing())));
        return fields;
    }

    static String millis(Duration time) {
        return time.toMillis() + "ms";
    }
}
