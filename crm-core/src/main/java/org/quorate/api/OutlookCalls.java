package org.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.Json;
import org.quorate.codec.OutlookJson;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.decision.rehearsal.Loss;
import org.quorate.decision.rehearsal.Survival;
import org.quorate.model.EnumWords;
import org.quorate.state.ClusterState;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;

/** What further losses would do, and what the last one did. */
final class OutlookCalls {

    /** With more resources, the rehearsals would delay {@code crm status}. */
    private static final int MOST_AT_A_GLANCE = 50;
    /** After this time, the cases that are left are counted and not played. */
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private final ClusterControl control;
    private final InstantSource clock;
    private final OneAtATime turn = new OneAtATime("survive");
    /** For the log index of the last relevant entry. */
    private volatile Map.Entry<Long, String> glance = Map.entry(-1L, "");

    OutlookCalls(ClusterControl control, InstantSource clock) {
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
        var assessment = Assessment.of(status);
        var fields = Reply.fields().put("user", call.caller().user())
                .put("right", EnumWords.word(call.caller().rights().right()))
                .put("level", EnumWords.word(assessment.level()))
                .put("problems", Json.texts(assessment.problems()))
                .putAll(OutlookJson.json(of(status)));
        return Reply.ok(fields);
    }

    Outlook of(ClusterStatus status) {
        return new Outlook(status.transition().isSettled() ? oneMoreLoss(control.state()) : "",
                control.history().failovers().last().map(
                        last -> new Outlook.LastFailover(last.number(), last.at(), last.cause(),
                                last.outage())));
    }

    private String oneMoreLoss(ClusterState state) {
        var known = glance;
        if (known.getKey() != state.position().relevant()) {
            known = Map.entry(state.position().relevant(),
                    state.configuration().instances().size() > MOST_AT_A_GLANCE
                            ? "For what one more loss would do, see: crm survive"
                            : sentence(survival(control, state, clock.instant())));
            glance = known;
        }
        return known.getValue();
    }

    private static String sentence(Survival survival) {
        var fatal = survival.losses().stream()
                .filter(loss -> survival.after(List.of(loss)).stream().anyMatch(Fate::isDown)).toList();
        if (fatal.isEmpty()) {
            return survival.after(List.of()).isEmpty() ? "" : "Every service would survive one more loss.";
        }
        var down = survival.after(fatal.subList(0, 1)).stream().filter(Fate::isDown).toList();
        var same = fatal.stream().filter(loss -> loss.getClass() == fatal.getFirst().getClass())
                .filter(loss -> survival.after(List.of(loss)).stream().filter(Fate::isDown).map(Fate::service)
                        .toList().contains(down.getFirst().service()));
        return "The loss of " + same.map(Loss::text).collect(Collectors.joining(" or ")) + " would stop "
                + down.getFirst().service()
                + (down.size() > 1 ? " and " + (down.size() - 1) + " more" : "") + "; see: crm survive";
    }

    Reply survive(Call call) throws InterruptedException {
        call.onlyQuery();
        return turn.answer(call, () -> {
            if (!control.view().quorum().isQuorate()) {
                throw new CallRefusal(Reply.UNAVAILABLE, "",
                        "this node has no quorum, so there is nothing left to lose; see crm status");
            }
            var survival = survival(control, control.state(), clock.instant());
            var all = Stream.concat(survival.losses().stream().map(List::of), survival.pairs().stream())
                    .toList();
            long deadline = System.nanoTime() + LIMIT.toNanos();
            var cases = all.stream().takeWhile(_ -> System.nanoTime() - deadline < 0)
                    .<Json>map(losses -> Json.object()
                            .put("lost", Json.texts(losses.stream().map(Loss::text).toList()))
                            .put("services", Json.list(survival.after(losses), fate -> json(fate).done()))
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
                .putUnlessEmpty("fencingUnknown", Json.of(back.lacksFencing())));
        return fields;
    }

    static String millis(Duration time) {
        return time.toMillis() + "ms";
    }
}
