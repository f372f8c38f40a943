package org.quorate.simulation.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.quorate.dc.Controller;
import org.quorate.dc.DcEffect;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcState;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.node.Gathering;
import org.quorate.node.LocalState;
import org.quorate.node.NodeController;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.Now;
import org.quorate.simulation.environment.FaultEffect;

/**
 * Simulates the daemon's {@code Loop} and {@code DcLoop}. Each event is one step of the node controller or of
 * the DC's controller.
 */
public final class EventLoops {

    static final long USUALLY_SLOWEST = 200_000;
    /** In one of so many runs, a few actions count as the backlog at which the loop gathers its events. */
    private static final int CROWDED_ONE_IN = 5;
    private static final int SMALL_BACKLOG = 2;
    private static final long NEVER = Long.MAX_VALUE;

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final SimulatedEffects performer;
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final Queue<DcEvent> undecided = new ArrayDeque<>();
    private LocalState local;
    private Gathering gathering = Gathering.NONE;
    private DcState dc;
    private long nodeWake = NEVER;
    private long dcWake = NEVER;
    private boolean stateWaits;
    private boolean draining;
    private final List<NodeEvent> batch = new ArrayList<>();
    private boolean isBatching;
    private long slowest = USUALLY_SLOWEST;
    private long stopAtStart;
    private long slowestDecision;
    private boolean deciding;

    EventLoops(SimulatedDaemon daemon, LocalState local, DcState dc, SimulatedEffects performer) {
        this.daemon = daemon;
        this.machine = daemon.machine();
        this.local = local;
        this.dc = dc;
        this.performer = performer;
    }

    public LocalState local() {
        return local;
    }

    public DcState dc() {
        return dc;
    }

    /** Sets the longest time that an event waits in the queue. */
    void slowest(long nanos) {
        slowest = nanos;
    }

    /** Sets the longest time that a step of the DC takes; zero for none. */
    void slowestDecision(long nanos) {
        slowestDecision = nanos;
    }

    /**
     * Pauses the process between its next decision to start a resource and the start itself. Every third seed
     * does so before the guardian gets its orders, and the others after the last look at the clock.
     */
    void stopAtStart(long nanos) {
        stopAtStart = nanos;
    }

    void stateChanged() {
        if (!stateWaits) {
            stateWaits = true;
            offer(() -> {
                stateWaits = false;
                var state = daemon.state();
                hear(new NodeEvent.Applied(machine.world().seams().shown(daemon, state)));
                decide(new DcEvent.Applied(state));
            });
        }
    }

    void offer(NodeEvent event) {
        offer(() -> hear(event));
    }

    void offer(DcEvent event) {
        offer(() -> decide(event));
    }

    private void offer(Runnable event) {
        queue.add(event);
        drainSoon();
    }

    private void drainSoon() {
        if (!draining) {
            draining = true;
            long wait = machine.world().dice().between(20_000, slowest);
            if (wait > USUALLY_SLOWEST) {
                machine.world().happened(FaultEffect.LOOP_SLOW);
                daemon.life().in(wait, this::drainAll);
            } else {
                daemon.life().in(wait, this::drain);
            }
        }
    }

    private void drainAll() {
        draining = false;
        handleAsOneBatch();
    }

    private void handleAsOneBatch() {
        isBatching = true;
        while (!queue.isEmpty()) {
            queue.remove().run();
        }
        isBatching = false;
        if (!batch.isEmpty()) {
            var events = List.copyOf(batch);
            batch.clear();
            gather(events);
        }
    }

    private void hear(NodeEvent event) {
        if (isBatching) {
            batch.add(event);
        } else {
            gather(List.of(event));
        }
    }

    private void drain() {
        draining = false;
        var next = queue.poll();
        if (next != null) {
            next.run();
            if (!queue.isEmpty()) {
                drainSoon();
            }
        }
    }

    private void gather(List<NodeEvent> events) {
        int backlog = machine.world().seed() % CROWDED_ONE_IN == 0 ? SMALL_BACKLOG : Integer.MAX_VALUE;
        var split = gathering.with(events, local, machine.clock().boot(), backlog);
        gathering = split.waiting();
        if (!split.due().isEmpty()) {
            step(split.due());
        }
        if (gathering.untilBootNanos() < nodeWake) {
            machine.world().happened(FaultEffect.EVENTS_GATHERED);
            wakeNode(gathering.untilBootNanos());
        }
    }

    private void step(List<NodeEvent> events) {
        var before = local();
        events.forEach(machine.promises()::before);
        var step = NodeController.step(local, events,
                new Now(machine.clock().wall(), machine.clock().boot()));
        local = step.state();
        nodeWake = NEVER;
        if (machine.world().seed() % 3 == 0 && step.effects().stream().anyMatch(this::isStart)) {
            stopIfMeantTo();
        }
        machine.world().stepped(machine, before, step.state());
        for (var effect : step.effects()) {
            if (effect instanceof NodeEffect.RunAction run) {
                machine.world().decides(machine, run.action());
            }
            switch (effect) {
                case NodeEffect.WakeAt(var when) -> wakeNode(when);
                case NodeEffect.Say(var line) -> machine.world().trace().add(machine, () -> line);
                default -> daemon.life()
                        .run(() -> performer.perform(machine.world().seams().wanted(daemon, effect)));
            }
        }
        daemon.life().run(() -> machine.promises().after(events, step.state().mine()));
    }

    /** Call before a start runs, when the daemon has made its last check. */
    void stopIfMeantTo() {
        if (stopAtStart > 0) {
            long length = stopAtStart;
            stopAtStart = 0;
            machine.world().happened(FaultEffect.STOPPED_AT_START);
            machine.stopDaemon(length);
        }
    }

    private boolean isStart(NodeEffect effect) {
        return effect instanceof NodeEffect.RunAction run && machine.world().isClaim(run.call());
    }

    private void wakeNode(long when) {
        nodeWake = when;
        daemon.life().at(machine.clock().worldAt(when), () -> {
            if (nodeWake == when) {
                nodeWake = NEVER;
                queue.add(() -> hear(new NodeEvent.Woken()));
                handleAsOneBatch();
            }
        });
    }

    /** Queues an event for the DC. The node controller keeps running during a slow decision. */
    private void decide(DcEvent event) {
        undecided.add(event);
        if (!deciding) {
            decideNext();
        }
    }

    private void decideNext() {
        var event = undecided.poll();
        if (event == null) {
            return;
        }
        var step = Controller.step(dc, newest(event), machine.clock().wall());
        dc = step.state();
        if (slowestDecision == 0 || dc.office() == DcState.Office.OUT) {
            perform(step.effects());
            decideNext();
            return;
        }
        deciding = true;
        machine.world().happened(FaultEffect.DECISION_SLOW);
        long took = machine.world().dice().between(0, slowestDecision);
        daemon.life().in(took, () -> {
            deciding = false;
            var now = machine.clock().wall();
            var paced = Controller.paced(step,
                    Duration.ofNanos(took), now);
            dc = paced.state();
            perform(paced.effects());
            decideNext();
        });
    }

    /** Replaces a queued state with the newest one. */
    private DcEvent newest(DcEvent event) {
        return event instanceof DcEvent.Applied ? new DcEvent.Applied(daemon.state()) : event;
    }

    private void perform(List<DcEffect> effects) {
        var now = machine.clock().wall();
        for (var effect : effects) {
            switch (effect) {
                case DcEffect.WakeAt(var when) -> wakeDc(machine.clock().boot()
                        + Math.clamp(Duration.between(now, when).toMillis() + 1, 0, 86_400_000L)
                                * 1_000_000L);
                case DcEffect.Say(var line) -> machine.world().trace().add(machine, () -> line);
                case DcEffect.Propose(var number, var command) -> performer.propose(number, command);
                case DcEffect.TransferLeadership(var to) ->
                    daemon.heartbeats().post(new HeartbeatEvent.HandOverAsked(to));
            }
        }
    }

    private void wakeDc(long when) {
        dcWake = when;
        daemon.life().at(machine.clock().worldAt(when), () -> {
            if (dcWake == when) {
                dcWake = NEVER;
                decide(new DcEvent.Woken());
            }
        });
    }
}
