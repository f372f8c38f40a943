package org.quorate.daemon.loop;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOutcome;
import org.quorate.agent.Watchdog;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.witness.DutyFile;
import org.quorate.daemon.witness.WitnessStore;
import org.quorate.daemon.witness.WitnessStores;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.executor.isolation.GuardedWatchdog;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.priority.RealTime;
import org.quorate.model.text.Printable;
import org.quorate.node.LocalState;
import org.quorate.state.Command;
import org.quorate.witness.Duty;
import org.quorate.witness.Leases;
import org.quorate.witness.WitnessController;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEvent;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessReading;
import org.quorate.witness.WitnessState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of the {@link WitnessController}, and its effects. The witness is read and written on a second
 * one.
 */
public final class WitnessKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessKeeper.class);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(1);
    /** Tickets are also the ids of takeover questions, and the node controller never counts this far. */
    private static final long FIRST_TICKET = 1L << 62;

    private final Parts parts;
    private final MembershipAssembly membership;
    private final EventThread<WitnessEvent> thread;
    private final ExecutorService requests = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("witness-io").daemon().uncaughtExceptionHandler(Crash::end).factory());
    private final AtomicBoolean lookWaits = new AtomicBoolean();
    private final AtomicLong lastTicket = new AtomicLong(FIRST_TICKET);
    private final Map<Long, Consumer<FenceOutcome>> orderers = new ConcurrentHashMap<>();
    private volatile WitnessState state;
    private volatile long askedAt = Duty.LONG_AGO;
    private WitnessInputs inputs;
    private boolean isClosed;
    private boolean isKept = true;
    /** These two belong to the second thread. */
    private Optional<Opened> opened = Optional.empty();
    private String lastFault = "";

    /** The parts of the daemon that it uses. */
    public record Parts(ReplicatedState replicated, MembershipAssembly membership, GuardedWatchdog watchdog,
            WitnessStores stores, DutyFile file, JoinRecord joins) {}

    private record Opened(FenceDevice device, WitnessStore store) {}

    /**
     * Make it before anything disarms the watchdog, because it restores the deadline of an inherited duty.
     */
    public WitnessKeeper(LocalState.Self self, Parts parts) throws IOException {
        this.parts = parts;
        membership = parts.membership();
        var boot = self.traits().boot();
        state = WitnessState.initial(parts.file().read(boot), membership.clock().nanos());
        inputs = WitnessInputs.of(parts.replicated().current(),
                new WitnessInputs.Self(self.name(), self.life(), boot.id(), self.traits().resetTakes()),
                Instant.now());
        parts.watchdog().witnessBy(state.duty().map(Duty::resetBy));
        thread = new EventThread<>("quorate-witness", membership.clock(), new EventThread.Work<>(
                RealTime::favourThisThread, events -> events.forEach(this::step), new WitnessEvent.Looked()));
    }

    public void start() {
        thread.start();
        update();
    }

    /** Signals a change of the state. Thread-safe; returns at once. */
    public void update() {
        if (WitnessController.isConcerned(state, parts.replicated().current())) {
            look();
        }
    }

    private void look() {
        if (lookWaits.compareAndSet(false, true)) {
            thread.offer(new WitnessEvent.Looked());
        }
    }

    /** Signals a renewal of the lease. Thread-safe; returns at once. */
    public void renewed(long until, Duration length) {
        askedAt = until - length.toNanos();
        if (state.duty().isPresent()) {
            look();
        }
    }

    /** Thread-safe. */
    public void takeoverCleared(long question) {
        if (question > FIRST_TICKET) {
            thread.offer(new WitnessEvent.Cleared(question));
        }
    }

    /** Fences a node. Returns what cancels that. Thread-safe. */
    public Runnable fence(WitnessOrder order, Consumer<FenceOutcome> then) {
        long ticket = lastTicket.incrementAndGet();
        orderers.put(ticket, then);
        thread.offer(new WitnessEvent.Ordered(ticket, order));
        return () -> thread.offer(new WitnessEvent.Cancelled(ticket));
    }

    private synchronized void step(WitnessEvent event) {
        if (isClosed) {
            return;
        }
        lookWaits.set(false);
        var step = decide(event);
        thread.wakeAt(step.wakeAt());
        step.effects().forEach(this::perform);
    }

    private WitnessController.Step decide(WitnessEvent event) {
        var current = parts.replicated().current();
        if (!current.position().equals(inputs.state().position())) {
            boolean hadDevice = inputs.device().isPresent();
            inputs = WitnessInputs.of(current, inputs.self(), Instant.now());
            if (hadDevice && inputs.device().isEmpty()) {
                requests.execute(this::closeStore);
            }
        }
        long now = membership.clock().nanos();
        var step = WitnessController.step(state, event, inputs,
                new Leases(membership.lease().isHeld(now), askedAt, membership::grantedAt), now);
        if (isCondemned(step.state()) && !isCondemned(state)) {
            LOG.error("the witness has a poison pill against this node, so the watchdog resets it");
        }
        state = step.state();
        return step;
    }

    private static boolean isCondemned(WitnessState state) {
        return state.duty().filter(Duty::isCondemned).isPresent();
    }

    private void perform(WitnessEffect effect) {
        switch (effect) {
            case WitnessEffect.Keep(var duty) -> keep(duty);
            case WitnessEffect.AwaitArming() -> parts.watchdog().awaitArming(arming -> thread.offer(
                    new WitnessEvent.Armed(arming instanceof Watchdog.Arming.Refused(var why) ? why : "")));
            case WitnessEffect.Read read ->
                requests.execute(() -> thread.offer(new WitnessEvent.Found(read(read))));
            case WitnessEffect.Write write -> requests.execute(() -> write(write));
            case WitnessEffect.Report(var incarnation, var standing) -> {
                // A report must not promise what the watchdog or the next daemon would not keep.
                if (keep(state.duty())) {
                    membership.log()
                            .submit(CommandCodec.encode(new Command.WitnessReported(inputs.self().node(),
                                    incarnation, standing, Instant.now())), SUBMIT_LIMIT)
                            .thenRun(this::look);
                }
            }
            case WitnessEffect.Vouch() -> parts.joins().vouch();
            case WitnessEffect.Ask(var question) -> membership.ask(question);
            case WitnessEffect.Ended(var ticket, var target, var outcome) -> {
                membership.withdraw(ticket);
                if (outcome instanceof FenceOutcome.Failed(var why, _)) {
                    LOG.warn("not fenced target={} with=witness why=\"{}\"", target, why);
                } else {
                    LOG.info("fenced target={} with=witness", target);
                }
                Optional.ofNullable(orderers.remove(ticket)).ifPresent(then -> then.accept(outcome));
            }
        }
    }

    /** Both files are overwritten in place, so a full run folder can only keep a duty from beginning. */
    private boolean keep(Optional<Duty> duty) {
        try {
            parts.watchdog().witnessBy(duty.map(Duty::resetBy));
            parts.file().write(duty);
            isKept = true;
        } catch (IOException e) {
            if (isKept) {
                LOG.error("a restart of this daemon may reset the machine, because "
                        + "the run folder cannot be written: {}", e.getMessage());
            }
            isKept = false;
        }
        return isKept;
    }

    private WitnessReading read(WitnessEffect.Read read) {
        WitnessReading reading;
        try {
            if (opened.filter(known -> known.device().equals(read.device())).isEmpty()) {
                closeStore();
                opened = Optional.of(new Opened(read.device(), parts.stores().open(read.device())));
            }
            reading = opened.orElseThrow().store().read(read.upkeep());
        } catch (IOException | IllegalArgumentException e) {
            reading = WitnessReading.failed(String.valueOf(e.getMessage()));
        }
        if (reading.fault().isEmpty() && !lastFault.isEmpty()) {
            LOG.info("the witness answers again");
        } else if (!reading.fault().equals(lastFault)) {
            LOG.warn("the witness fails: {}", reading.fault());
        }
        lastFault = reading.fault();
        return reading;
    }

    private void write(WitnessEffect.Write write) {
        LOG.info("fencing begins target={} action=reboot with=witness", write.target());
        try {
            opened.orElseThrow(() -> new IOException("the witness is removed")).store().write(write);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the poison pill may not be written: {}",
                    Printable.line(String.valueOf(e.getMessage())));
        }
        thread.offer(new WitnessEvent.Wrote());
    }

    private void closeStore() {
        opened.ifPresent(known -> known.store().close());
        opened = Optional.empty();
    }

    /** The last applied entry may be the withdrawal, or the window of a restart. */
    @Override
    public synchronized void close() {
        isClosed = true;
        thread.close();
        var duty = decide(new WitnessEvent.Looked()).state().duty();
        keep(duty);
        duty.filter(left -> left.window().isZero())
                .ifPresent(_ -> LOG.warn("this node could not withdraw from the witness, so the watchdog"
                        + " resets it unless a daemon starts at once"));
        requests.execute(this::closeStore);
        requests.shutdown();
    }
}
