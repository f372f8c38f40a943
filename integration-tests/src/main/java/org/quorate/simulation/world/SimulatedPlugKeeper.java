package org.quorate.simulation.world;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.decision.fencing.PlugChecks;
import org.quorate.state.Command;

/** Steps the {@link PlugChecks} of one life, as the daemon's {@code PlugKeeper} does. */
final class SimulatedPlugKeeper {

    private static final long SUBMIT_LIMIT = 2_000_000_000L;
    private static final long REST = 20_000_000L;
    /** A later step would come after the end of every run. */
    private static final long LONGEST_SLEEP = 300_000_000_000L;

    private final SimulatedDaemon daemon;
    private final List<PlugChecks.Answer> answers = new ArrayList<>();
    private PlugChecks checks = PlugChecks.NONE;
    private boolean stepWaits;
    private OptionalLong nextAt = OptionalLong.empty();

    SimulatedPlugKeeper(SimulatedDaemon daemon) {
        this.daemon = daemon;
    }

    void update() {
        if (!stepWaits && !daemon.machine().world().power().devices().isEmpty()) {
            stepWaits = true;
            daemon.life().in(REST, this::step);
        }
    }

    private void step() {
        stepWaits = false;
        long now = daemon.boot();
        var step = checks.step(answers, new PlugChecks.Knowledge(daemon.state(), daemon.name(),
                daemon.heartbeats().state().view(now).heard(), false, daemon.wall(), now));
        answers.clear();
        checks = step.checks();
        for (var ask : step.asks()) {
            daemon.machine().world().powerSwitch().status(ask.order(), outcome -> daemon.life().run(() -> {
                answers.add(new PlugChecks.Answer(ask.question(), outcome));
                update();
            }));
        }
        step.reports().forEach(
                plug -> daemon.submit(new Command.PlugSeen(plug, daemon.wall()), SUBMIT_LIMIT,
                        _ -> update()));
        if (!step.nextAt().equals(nextAt) && step.nextAt().orElse(Long.MAX_VALUE) - now < LONGEST_SLEEP) {
            daemon.life().in(step.nextAt().getAsLong() - now, () -> {
                nextAt = OptionalLong.empty();
                update();
            });
        }
        nextAt = step.nextAt();
    }
}
