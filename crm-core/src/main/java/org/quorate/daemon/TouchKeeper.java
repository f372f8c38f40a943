package org.quorate.daemon;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.quorate.daemon.process.Crash;
import org.quorate.membership.Reach;
import org.quorate.status.Lapse;
import org.quorate.status.LapseTally;
import org.quorate.status.Look;
import org.quorate.status.Touch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Looks for lapses, logs them, and wakes those who follow the status. Thread-safe. */
final class TouchKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(TouchKeeper.class);

    private final Control control;
    private final Supplier<Reach> reach;
    private volatile LapseTally tally = LapseTally.startedAt(Instant.now());
    private volatile boolean closing;

    TouchKeeper(Control control, Supplier<Reach> reach) {
        this.control = control;
        this.reach = reach;
    }

    void start() {
        Thread.ofPlatform().name("touch").daemon().uncaughtExceptionHandler(Crash::end).start(() -> {
            List<Lapse> known = List.of();
            while (!closing) {
                known = lookAgain(known);
                LockSupport.parkNanos(Look.INTERVAL.toNanos());
            }
        });
    }

    private List<Lapse> lookAgain(List<Lapse> before) {
        var look = look();
        var next = tally.after(look);
        tally = next;
        var lapses = next.lapses(look);
        if (!lapses.equals(before)) {
            before.stream().filter(lapse -> !lapses.contains(lapse))
                    .forEach(lapse -> LOG.info("no longer reported: {}", lapse.text()));
            lapses.stream().filter(lapse -> !before.contains(lapse))
                    .forEach(lapse -> LOG
                            .atLevel(lapse.kind() == Lapse.Kind.CATCHES_UP ? Level.INFO : Level.WARN)
                            .log("{}", lapse.withAdvice()));
            control.touch();
        }
        return lapses;
    }

    Touch now() {
        var look = look();
        return new Touch(tally.lapses(look), look.reach().links());
    }

    private Look look() {
        var view = control.view();
        return new Look(view.node(), control.state(), view.quorum().isQuorate(), view.dc().isPresent(),
                view.heard(), reach.get(), Instant.now());
    }

    void close() {
        closing = true;
    }
}
