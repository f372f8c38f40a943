package org.quorate.daemon.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.process.StepThread;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.decision.fencing.PlugChecks;
import org.quorate.membership.Membership;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;

/** The thread that takes the steps of the {@link PlugChecks}. It sleeps while no question is due. */
public final class PlugKeeper implements AutoCloseable {

    /** The device is asked again if a report does not reach the log. */
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(2);

    private final NodeName self;
    private final boolean isInsecure;
    private final ReplicatedState replicated;
    private final Membership membership;
    private final Effects effects;
    private final Queue<PlugChecks.Answer> answers = new ConcurrentLinkedQueue<>();
    private final StepThread thread = new StepThread();
    private PlugChecks checks = PlugChecks.NONE;

    public PlugKeeper(NodeName self, boolean isInsecure, ReplicatedState replicated, Membership membership,
            Effects effects) {
        this.self = self;
        this.isInsecure = isInsecure;
        this.replicated = replicated;
        this.membership = membership;
        this.effects = effects;
    }

    public void start() {
        thread.start("plugs", this::step);
    }

    /** Call when the state has changed. */
    public void update() {
        thread.wake();
    }

    /** Returns the nanoseconds until the next step is due. */
    private long step() {
        var ended = new ArrayList<PlugChecks.Answer>();
        for (var answer = answers.poll(); answer != null; answer = answers.poll()) {
            ended.add(answer);
        }
        long now = membership.clock().nanos();
        var step = checks.step(ended, new PlugChecks.Knowledge(replicated.current(), self,
                membership.view().heard(), isInsecure, Instant.now(), now));
        checks = step.checks();
        for (var ask : step.asks()) {
            effects.fence(ask.order(), outcome -> {
                answers.add(new PlugChecks.Answer(ask.question(), outcome));
                thread.wake();
            });
        }
        for (var report : step.reports()) {
            var _ = membership.log().submit(CommandCodec.encode(new Command.PlugSeen(report, Instant.now())),
                    SUBMIT_LIMIT);
        }
        return step.nextAt().orElse(Long.MAX_VALUE) - now;
    }

    @Override
    public void close() {
        thread.close();
    }
}
