package org.quorate.node;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.decision.StopgapPlan;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.Stopgap.Deciding;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Stopgaps;

/**
 * Serves at-least-one resources, and looks after {@link KeptResources}, while no majority answers
 * (docs/design/pair.md). The node gives its incarnation up for that, so the log learns from the next one's
 * probes what runs here.
 */
final class StopgapSteps {

    /**
     * Each round applies results to the copy and begins what they allow. The rest waits for the next step.
     */
    private static final int MOST_ROUNDS = 100;
    private static final Duration LONGEST_SLEEP = Duration.ofHours(1);
    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(100);
    /** The hold of what the stopgap has started. It ends with a probe, or with the node's shutdown. */
    private static final Hold UNTIL_PROBED = Hold.leftOver(HoldTerms.SHARED, 0);

    private StopgapSteps() {}

    /** Begins to serve if no majority answers, and takes note of this node's checks. */
    static void unheard(NodeStep step, NodeEvent.Unheard unheard) {
        if (step.state.stopgap().isEmpty() && unheard.isCutOff() && Stopgaps.areWanted(step.cluster())
                && mayBegin(step)) {
            begin(step);
        }
        within(step, inner -> {
            var known = Objects.requireNonNull(inner.cluster().nodes().get(step.self())).attributes();
            var changed = new TreeMap<>(unheard.attributes());
            changed.entrySet().removeIf(one -> one.getValue().equals(known.getOrDefault(one.getKey(), "")));
            if (!changed.isEmpty()) {
                inner.submit(new Command.SetAttributes("stopgap-" + inner.ticket(), step.self(), inner.mine(),
                        changed, Duration.ZERO, step.now.wall()));
            }
        });
    }

    private static void begin(NodeStep step) {
        var served = Stopgaps.served(step.cluster(), step.self());
        var kept = KeptResources.atFirst(step);
        var local = PrivateCopy.of(step, served, kept.watched());
        IsolationPhase.lost(step, "no majority answers, so it serves by itself " + served
                + (kept.watched().isEmpty() ? "" : " and looks after " + kept.watched()));
        step.state = step.state.withStopgap(Optional.of(new Stopgap(local, served, kept, Deciding.NEVER)));
    }

    private static boolean mayBegin(NodeStep step) {
        var known = step.cluster().nodes().get(step.self());
        boolean stays = switch (step.state.phase()) {
            case Phase.In(_, var intent) -> intent == Intent.STAY && !step.holdsLease() && known != null
                    && known.presence() == NodeStatus.Presence.MEMBER;
            case Phase.Joining joining -> joining.intent() == Intent.STAY;
            case Phase.Isolating _,Phase.Gone _,Phase.Away _ -> false;
        };
        return stays && Stopgaps.dataNodes(step.cluster()).contains(step.self());
    }

    static void actionEnded(NodeStep step, NodeEvent.ActionEnded ended) {
        within(step, inner -> Reports.actionEnded(inner, ended));
    }

    static void monitorReported(NodeStep step, NodeEvent.MonitorReported reported) {
        within(step, inner -> Monitors.reported(inner, reported));
    }

    /** A transition for an outdated copy is refused. The copy has moved on then, so it is decided again. */
    static void decided(NodeStep step, NodeEvent.Decided decided) {
        step.state.stopgap().filter(stopgap -> stopgap.decision().isOpen()).ifPresent(stopgap -> {
            var plan = decided.plan();
            var sleep = plan.nextLook().isAfter(step.now.wall().plus(LONGEST_SLEEP))
                    ? LONGEST_SLEEP
                    : Duration.between(step.now.wall(), plan.nextLook());
            with(step, stopgap, new Deciding(stopgap.decision().index(), false,
                    Math.max(step.now.plus(sleep), step.now.plus(SHORTEST_SLEEP))));
            plan.transition().ifPresent(transition -> within(step,
                    inner -> inner.submit(new Command.AdoptTransition(transition, step.now.wall()))));
        });
    }

    /** Asks for the next decision, or drops the copy once the node has joined or is leaving. */
    static void advance(NodeStep step) {
        if (KeptResources.dueAt(step).orElse(Long.MAX_VALUE) <= step.now.bootNanos() && mayBegin(step)) {
            begin(step);
        }
        if (step.state.stopgap().isEmpty()) {
            return;
        }
        if (!(step.state.phase() instanceof Phase.Joining)) {
            step.state.stopgap().get().local().monitors().keySet()
                    .forEach(ticket -> step.add(new NodeEffect.CancelMonitor(ticket)));
            step.state = step.state.withStopgap(Optional.empty());
            step.say("no longer serves by itself");
            return;
        }
        within(step, _ -> {});
        var stopgap = step.state.stopgap().orElseThrow();
        var copy = stopgap.local().cluster();
        var last = stopgap.decision();
        if (!last.isOpen()
                && (last.index() < copy.position().index() || last.againAt() <= step.now.bootNanos())) {
            with(step, stopgap, new Deciding(copy.position().index(), true, Long.MAX_VALUE));
            step.add(new NodeEffect.Decide(
                    new StopgapPlan.Question(copy, step.self(), stopgap.served(), stopgap.kept())));
        }
    }

    static LongStream wakeUps(NodeStep step) {
        var begins = KeptResources.dueAt(step).stream().filter(at -> at > step.now.bootNanos());
        return LongStream.concat(begins, step.state.stopgap().stream()
                .flatMapToLong(stopgap -> LongStream.concat(LongStream.of(stopgap.decision().againAt()),
                        stopgap.local().graces().wakeUps()))
                .filter(at -> at != Long.MAX_VALUE));
    }

    private static void with(NodeStep step, Stopgap stopgap, Deciding decision) {
        step.state = step.state
                .withStopgap(Optional
                        .of(new Stopgap(stopgap.local(), stopgap.served(), stopgap.kept(), decision)));
    }

    /**
     * Does the work as the private controller. Its commands go to the copy, and its other effects to the
     * node.
     */
    private static void within(NodeStep step, Consumer<NodeStep> work) {
        step.state.stopgap().ifPresent(stopgap -> {
            var inner = new NodeStep(stopgap.local(), step.now);
            work.accept(inner);
            int done = 0;
            for (int round = 0; round < MOST_ROUNDS
                    && (round == 0 || done < inner.effects().size()); round++) {
                done = perform(step, inner, done);
                ActionStarter.advance(inner);
                GraceTimers.advance(inner);
                Monitors.tell(inner);
                LogSubmissions.release(inner);
            }
            perform(step, inner, done);
            inner.state.actions().started().keySet().stream().filter(id -> step.holds().of(id).isEmpty())
                    .forEach(id -> step.hold(step.holds().with(id, UNTIL_PROBED)));
            var kept = KeptResources.afterProbes(step, stopgap.kept(), inner.cluster());
            step.state = step.state.withStopgap(
                    Optional.of(new Stopgap(inner.state, stopgap.served(), kept, stopgap.decision())));
        });
    }

    /** The log may have given a kept resource away since its restart was decided. */
    private static boolean isGivenUp(NodeStep step, AgentCall call) {
        var id = new ResourceId(call.resource());
        return call.action().activates() && step.state.stopgap()
                .filter(stopgap -> stopgap.kept().watched().contains(id)).isPresent()
                && !KeptResources.isKept(step, id);
    }

    /** Returns how many effects have been performed. */
    private static int perform(NodeStep step, NodeStep inner, int from) {
        int next = from;
        for (; next < inner.effects().size(); next++) {
            switch (inner.effects().get(next)) {
                case NodeEffect.Submit submit -> {
                    var applied = PrivateCopy.after(inner.cluster(), submit.command());
                    inner.state = inner.state.withOutbox(inner.state.outbox().without(submit.number()));
                    inner.apply(applied.state());
                    Reports.settle(inner);
                    Monitors.dropUnwanted(inner);
                }
                case NodeEffect.Say(var line) -> step.say("without a majority: " + line);
                case NodeEffect.RunAction(var action, var call) when isGivenUp(step, call) ->
                    Reports.actionEnded(inner, new NodeEvent.ActionEnded(action,
                            new AgentOutcome.CouldNotRun("this node has given it up"), Duration.ZERO));
                case NodeEffect other -> step.add(other);
            }
        }
        return next;
    }
}
