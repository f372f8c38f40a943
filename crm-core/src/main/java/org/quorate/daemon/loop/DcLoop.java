package org.quorate.daemon.loop;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.daemon.replica.StampAges;
import org.quorate.dc.Controller;
import org.quorate.dc.DcEffect;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcState;
import org.quorate.dc.Deputy;
import org.quorate.membership.BootClock;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.priority.RealTime;
import org.quorate.state.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread in which the DC decides. A large decision takes long, and must not delay this node's actions or
 * its lease.
 */
public final class DcLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DcLoop.class);
    private static final long LONGEST_SLEEP_MS = 86_400_000;

    private final ReplicatedState replicated;
    private final LogEffects effects;
    private final BootClock clock;
    private final AtomicBoolean stateWaits = new AtomicBoolean();
    private final EventThread<Runnable> thread;
    private DcState dc;
    /** The controller's state of the cluster, and the wall clock that its times are on. */
    private StampAges.Dated dated;

    private final Supplier<Set<NodeName>> restricted;
    private Leadership ofLog = new Leadership.NoLeader();

    public DcLoop(DcState dc, ReplicatedState replicated, LogEffects effects, BootClock clock,
            Supplier<Set<NodeName>> restricted) {
        this.restricted = restricted;
        this.dc = dc;
        this.replicated = replicated;
        dated = replicated.ages().dated(dc.cluster());
        this.effects = effects;
        this.clock = clock;
        thread = new EventThread<>("quorate-dc", clock, new EventThread.Work<>(RealTime::favourThisThread,
                events -> events.forEach(Runnable::run), () -> step(new DcEvent.Woken())));
    }

    public void start() {
        thread.start();
    }

    /** Queues an event. Thread-safe. */
    public void offer(DcEvent event) {
        thread.offer(() -> step(event));
    }

    /** Passes on who leads the log. Thread-safe. */
    public void follow(Leadership leadership) {
        thread.offer(() -> {
            ofLog = leadership;
            reviewOffice();
        });
    }

    private void reviewOffice() {
        var arbiters = restricted.get();
        var state = replicated.current();
        step(new DcEvent.Barred(Deputy.barred(ofLog, arbiters, state)));
        step(new DcEvent.LeadershipChanged(Deputy.office(ofLog, dc.self(), arbiters, state)));
    }

    /** Makes the thread read the newest state. Thread-safe. */
    public void stateChanged() {
        if (stateWaits.compareAndSet(false, true)) {
            thread.offer(() -> {
                stateWaits.set(false);
                if (!restricted.get().isEmpty() || !dc.transfers().barred().isEmpty()) {
                    reviewOffice();
                }
                date(replicated.current());
                stepAsDated(new DcEvent.Applied(dated.state()));
            });
        }
    }

    /** Carries the controller over any step that the wall clock has made. */
    private void date(ClusterState stored) {
        var before = dated.stepped();
        dated = replicated.ages().dated(stored);
        if (!dated.stepped().equals(before)) {
            dc = Controller.afterClockStep(dc, dated.stepped().minus(before), dated.state());
        }
    }

    private void step(DcEvent event) {
        date(dated.stored());
        stepAsDated(event);
    }

    private void stepAsDated(DcEvent event) {
        var ages = replicated.ages();
        long begun = clock.nanos();
        var decided = Controller.withStoredMoves(Controller.step(dc, event, ages.now(dated)),
                dated.stored());
        var now = ages.now(dated);
        var step = Controller.paced(decided, Duration.ofNanos(clock.nanos() - begun), now);
        dc = step.state();
        if (dc.cluster().position().index() != dated.stored().position().index()) {
            date(replicated.current());
        }
        for (var effect : step.effects()) {
            switch (effect) {
                // Round up: an early wake-up is either lost or spins until the deadline.
                case DcEffect.WakeAt(var when) -> thread.wakeAt(clock.nanos()
                        + Math.clamp(Duration.between(now, when).toMillis() + 1, 0, LONGEST_SLEEP_MS)
                                * 1_000_000L);
                case DcEffect.Say(var line) -> LOG.info("{}", line);
                case DcEffect.Propose propose -> effects.propose(propose, this::offer);
                case DcEffect.TransferLeadership(var to) -> effects.transfer(to);
            }
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
