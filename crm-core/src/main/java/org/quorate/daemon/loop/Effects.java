package org.quorate.daemon.loop;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.decision.StopgapPlan;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.Precedence;
import org.quorate.executor.isolation.Guardian;
import org.quorate.history.EntryNotes;
import org.quorate.membership.Membership;
import org.quorate.membership.NodeName;
import org.quorate.membership.RecentWorst;
import org.quorate.membership.priority.Threads;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.node.Leaving;
import org.quorate.node.LocalState;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.state.ownership.Allowances;
import org.quorate.state.work.ActionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the effects of the pure code and reports the results to the loop. Methods run on the loop's
 * thread unless they say otherwise.
 */
public final class Effects {

    private static final Logger LOG = LoggerFactory.getLogger(Effects.class);

    /** The furthest possible deadline: the longest lease plus the longest budget. */
    private static final long LONGEST_GUARD = Duration.ofMinutes(11).toNanos();

    private final NodeName self;
    private final ReplicatedState replicated;
    private final Parts parts;
    private final LogEffects log;
    private final FailureOutputs outputs = new FailureOutputs();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final AtomicReference<String> failure = new AtomicReference<>("");
    private final AtomicLong lastTicket = new AtomicLong();
    private final ConcurrentMap<Long, Running> actions = new ConcurrentHashMap<>();
    private final ConcurrentMap<ActionId, Long> tickets = new ConcurrentHashMap<>();
    /** The calls of the recurring monitors, by ticket. */
    private final ConcurrentMap<Long, AgentCall> monitors = new ConcurrentHashMap<>();
    private final ConcurrentMap<Long, ActionId> questions = new ConcurrentHashMap<>();
    /** Who waits for each fencing that is no action of a transition, by ticket. */
    private final ConcurrentMap<Long, Consumer<FenceOutcome>> shots = new ConcurrentHashMap<>();
    /** What cancels each fencing by the witness, by ticket. */
    private final ConcurrentMap<Long, Runnable> verdicts = new ConcurrentHashMap<>();
    /** {@link #LONGEST_GUARD} minus the time left when the guardian's deadline was extended. */
    private final RecentWorst guardUsed;
    private final OrdersFirst ordersFirst;
    private final IdleLooks idleLooks;

    /** The components that perform the effects. */
    public record Parts(Membership membership, LocalExecutor executor, Guardian guardian,
            Isolator isolator, Endings endings,
            JoinGate admission, Inbox inbox,
            BiFunction<WitnessOrder, Consumer<FenceOutcome>, Runnable> witness) {}

    /** A running action. A fence action has no agent call. */
    private record Running(ActionId action, long startedNanos, Optional<AgentCall> call) {}

    public Effects(NodeName self, ReplicatedState replicated, Parts parts) {
        log = new LogEffects(self, parts.membership(), parts.admission(), parts.inbox(), outputs);
        this.self = self;
        this.replicated = replicated;
        this.parts = parts;
        guardUsed = new RecentWorst(parts.membership().clock().nanos());
        // After a failure the guardian keeps the previous orders, which cover all that has begun.
        ordersFirst = new OrdersFirst(parts.guardian()::orders, this::instruct, this::performNow,
                why -> failWithin(Duration.ZERO, why));
        idleLooks = new IdleLooks(parts.executor().runner(), lastTicket::incrementAndGet,
                log::tell);
    }

    /** The effects on the replicated log, which the DC's thread uses too. */
    public LogEffects log() {
        return log;
    }

    Precedence precedence() {
        return parts.executor().precedence();
    }

    /** Completes with the reason when the daemon is to end. */
    public CompletableFuture<String> ended() {
        return ended;
    }

    /** Ends the daemon as failed. Its resources get as long to stop as in a shutdown. */
    void fail(String why) {
        failWithin(Leaving.limit(replicated.current().configuration()), why);
    }

    private void failWithin(Duration limit, String why) {
        failure.compareAndSet("", why);
        ended.completeOnTimeout(why, limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The reason why the daemon failed; empty after a requested shutdown. */
    public String failure() {
        return failure.get();
    }

    void perform(NodeEffect effect) {
        ordersFirst.perform(effect, parts.membership().clock().nanos());
    }

    /** Does the work that no step asks for. Returns the time at which this must be called again. */
    long afterStep(LocalState local) {
        long now = parts.membership().clock().nanos();
        idleLooks.advance(local, now);
        return ordersFirst.catchUp(now);
    }

    private void performNow(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.RunAction(var action, var call) -> run(action, call);
            case NodeEffect.KillAction(var action) -> kill(action);
            case NodeEffect.RunFence fence -> fence(fence);
            case NodeEffect.AskPower ask ->
                askPower(ask.question(), () -> parts.inbox().accept(new NodeEvent.FoundOff(ask)));
            case NodeEffect.StartMonitor(var ticket, var call, var interval) -> {
                // The executor cancels the monitors of a stopped resource without notifying this class.
                monitors.values().removeIf(earlier -> earlier.resource().equals(call.resource())
                        && earlier.meta().equals(call.meta()));
                monitors.put(ticket, call);
                parts.executor().monitors().repeat(ticket, call, interval);
            }
            case NodeEffect.CancelMonitor(var ticket) -> {
                monitors.remove(ticket);
                parts.executor().monitors().cancel(ticket);
            }
            case NodeEffect.Submit submit -> log.submit(submit);
            case NodeEffect.Ask(var action, var question) -> {
                questions.put(question.id(), action);
                parts.membership().ask(question);
            }
            case NodeEffect.Withdraw(var question) -> {
                questions.remove(question);
                parts.membership().withdraw(question);
            }
            case NodeEffect.TakeIncarnation(var incarnation) -> parts.membership().incarnation(incarnation);
            case NodeEffect.Isolate isolate -> parts.isolator().isolate(isolate);
            case NodeEffect.Postpone postpone -> parts.isolator().postpone(postpone);
            case NodeEffect.Pause(var resource) -> parts.executor().pauses().pause(resource.value(),
                    isCertain -> parts.inbox().accept(new NodeEvent.Paused(resource, isCertain)));
            case NodeEffect.Resume(var starts) -> starts.forEach(this::resume);
            case NodeEffect.Kill(var resource) -> parts.isolator().kill(resource);
            case NodeEffect.Examine examine -> parts.endings().examine(examine);
            case NodeEffect.Decide(var question) -> Threads.start(
                    Thread.ofPlatform().name("quorate-stopgap").daemon().uncaughtExceptionHandler(Crash::end),
                    () -> parts.inbox().accept(new NodeEvent.Decided(decide(question))));
            case NodeEffect.Announce(var resource) -> parts.executor().announce(resource.value());
            case NodeEffect.Exit(var why) -> ended.complete(why);
            case NodeEffect.WakeAt _,NodeEffect.Say _,NodeEffect.Instruct _ ->
                throw new IllegalStateException("done before it gets here: " + effect);
        }
    }

    /** A daemon that has failed brings nothing up. It may have no guardian, or one with outdated orders. */
    private void run(ActionId action, AgentCall call) {
        if (call.action().activates() && !failure().isEmpty()) {
            parts.inbox().accept(
                    new NodeEvent.ActionEnded(action, new AgentOutcome.CouldNotRun(failure()),
                            Duration.ZERO));
            return;
        }
        idleLooks.giveWay();
        parts.executor().runner().run(begin(action, Optional.of(call)), call);
    }

    private StopgapPlan decide(StopgapPlan.Question question) {
        var copy = replicated.ages().learned(question.copy()).state();
        return StopgapPlan.of(
                new StopgapPlan.Question(copy, question.self(), question.served(), question.kept()),
                Instant.now());
    }

    private void resume(AgentCall start) {
        Consumer<Boolean> answer = runs -> parts.inbox()
                .accept(new NodeEvent.Resumed(new ResourceId(start.resource()), runs));
        if (!failure().isEmpty()) {
            answer.accept(false);
        } else {
            parts.executor().pauses().resume(start, answer);
        }
    }

    private void instruct(GuardOrders changed) throws IOException {
        var orders = parts.guardian().orders();
        if (orders.base() != GuardOrders.NO_BASE && changed.base() > orders.base()) {
            long now = parts.membership().clock().nanos();
            guardUsed.add(LONGEST_GUARD - (orders.base() - now), now);
        }
        parts.executor().expect(changed);
        parts.guardian().instruct(changed);
        parts.endings().follow(changed);
        parts.executor().follow(changed);
        parts.guardian().timing()
                .flatMap(timing -> Allowances.toAskFor(replicated.current(), self, timing.takes()))
                .ifPresent(length -> parts.inbox().accept(new NodeEvent.AllowanceNeeded(length)));
    }

    /**
     * The least time left until the guardian's deadline at an extension in the last minute; zero if there was
     * none. Thread-safe.
     */
    public Duration guardLeft() {
        long used = guardUsed.of(parts.membership().clock().nanos());
        return used == 0 ? Duration.ZERO : Duration.ofNanos(Math.max(0, LONGEST_GUARD - used));
    }

    private long begin(ActionId action, Optional<AgentCall> call) {
        var ticket = lastTicket.incrementAndGet();
        actions.put(ticket, new Running(action, parts.membership().clock().nanos(), call));
        tickets.put(action, ticket);
        return ticket;
    }

    private void kill(ActionId action) {
        var ticket = tickets.get(action);
        if (ticket != null) {
            parts.executor().runner().cancel(ticket);
            verdicts.getOrDefault(ticket, () -> {}).run();
            parts.executor().fencing().cancel(ticket);
        }
    }

    private void fence(NodeEffect.RunFence run) {
        var fence = run.fence();
        var ticket = begin(run.action(), Optional.empty());
        if (WitnessAgents.isWitness(replicated.current().configuration(), fence.device())) {
            verdicts.keySet().retainAll(actions.keySet());
            WitnessOrder.of(replicated.current(), fence).ifPresentOrElse(
                    order -> verdicts.put(ticket, fence(order, outcome -> fenced(ticket, outcome))),
                    () -> fenced(ticket, new FenceOutcome.Failed(
                            fence.target() + " has not submitted to the witness", "")));
            return;
        }
        FenceOrders.of(replicated.current(), fence, Instant.now()).ifPresentOrElse(
                order -> parts.executor().fencing().fence(ticket, order),
                () -> fenced(ticket,
                        new FenceOutcome.NotInstalled(
                                fence.device() + " no longer counts against " + fence.target())));
    }

    /** Runs a fence device outside any transition. Returns what cancels that. Thread-safe. */
    Runnable fence(FenceOrder order, Consumer<FenceOutcome> then) {
        long ticket = lastTicket.incrementAndGet();
        shots.put(ticket, then);
        parts.executor().fencing().fence(ticket, order);
        return () -> parts.executor().fencing().cancel(ticket);
    }

    Runnable fence(WitnessOrder order, Consumer<FenceOutcome> then) {
        return parts.witness().apply(order, then);
    }

    /** An error or a timeout counts as "on". Thread-safe. */
    void askPower(FenceOrder question, Runnable ifOff) {
        fence(question, outcome -> {
            if (outcome instanceof FenceOutcome.IsOff) {
                ifOff.run();
            }
        });
    }

    /** Handles the result of an agent. Thread-safe. */
    public void agentEnded(AgentResult result) {
        var running = actions.remove(result.ticket());
        if (running == null) {
            if (!idleLooks.take(result)) {
                parts.isolator().stopEnded(result);
            }
            return;
        }
        tickets.remove(running.action());
        running.call().ifPresent(
                call -> recordOutput(EntryNotes.key(running.action()), call,
                        AgentOutputTail.of(call, result.outcome())));
        parts.inbox().accept(new NodeEvent.ActionEnded(running.action(), result.outcome(),
                result.endedAt().minus(result.startedAt()), result.reloadable()));
    }

    /** Keeps a failed agent's output for the history, and writes it to this node's log file. */
    private void recordOutput(String key, AgentCall call, List<String> output) {
        outputs.put(key, output);
        output.forEach(line -> LOG.warn("{} of {} said: {}", call.action().word(), call.resource(), line));
    }

    public void monitorEnded(AgentResult result) {
        var monitor = monitors.get(result.ticket());
        if (monitor != null) {
            recordOutput(EntryNotes.key(monitor.resource()), monitor,
                    AgentOutputTail.ofRecurring(monitor, result.outcome()));
        }
        parts.inbox()
                .accept(new NodeEvent.MonitorReported(result.ticket(), result.outcome(),
                        result.endedAt().minus(result.startedAt())));
    }

    public void fenced(long ticket, FenceOutcome outcome) {
        Optional.ofNullable(shots.remove(ticket)).ifPresent(shooter -> shooter.accept(outcome));
        var running = actions.remove(ticket);
        if (running == null) {
            return;
        }
        tickets.remove(running.action());
        outputs.put(EntryNotes.key(running.action()),
                AgentOutputTail.ofFencing(replicated.current().configuration(), outcome.toAgentOutcome()));
        var took = Duration.ofNanos(parts.membership().clock().nanos() - running.startedNanos());
        parts.inbox().accept(new NodeEvent.ActionEnded(running.action(), outcome.toAgentOutcome(), took));
    }

    public void takeoverCleared(long question) {
        var action = questions.remove(question);
        if (action != null) {
            parts.inbox().accept(new NodeEvent.TakeoverCleared(action, question));
        }
    }
}
