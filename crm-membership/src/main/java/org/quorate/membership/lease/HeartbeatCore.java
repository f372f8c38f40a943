package org.quorate.membership.lease;

import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;

/**
 * A node's heartbeat logic as one pure function. It takes the state, an event and the time, and returns the
 * new state and the effects. Time must not go back between steps.
 */
public final class HeartbeatCore {

    private final NodeName self;
    private final Timings timings;

    public HeartbeatCore(NodeName self, Timings timings) {
        this.self = self;
        this.timings = timings;
    }

    /** One step at {@code now}, in boottime nanoseconds. */
    public Step step(HeartbeatState state, HeartbeatEvent event, long now) {
        var step = new HeartbeatStep(self, timings, state, now);
        LatenessPhase.measure(step);
        take(step, event);
        if (step.renewsEarly || now >= LeasePhase.renewalDue(step)) {
            LeasePhase.renew(step);
        }
        DetectionPhase.settle(step);
        TakeoverPhase.settle(step);
        LeasePhase.settle(step);
        return new Step(step.state(), step.effects, step.wakeAt);
    }

    private void take(HeartbeatStep step, HeartbeatEvent event) {
        switch (event) {
            case HeartbeatEvent.Tick() -> {
            }
            case HeartbeatEvent.Received(var from, var message) -> step.receive(from, message);
            case HeartbeatEvent.IncarnationTaken(var mine) -> LeasePhase.take(step, mine);
            case HeartbeatEvent.StandingsApplied(var standings) -> LeasePhase.take(step, standings);
            case HeartbeatEvent.LogApplied applied -> {
                if (applied.logIndex() > step.applied.logIndex()) {
                    step.detector = step.detector.with(step.detector.candidacy().advanced());
                }
                step.applied = step.applied.with(applied);
            }
            case HeartbeatEvent.TokenAgreed(var index) -> step.applied = step.applied.withToken(index);
            case HeartbeatEvent.LeadershipKnown(Leadership leadership) -> {
                LatenessPhase.led(step, leadership);
                step.detector = step.detector.led(leadership, step.now);
            }
            case HeartbeatEvent.LogGrew(var end) -> step.logEnd = end;
            case HeartbeatEvent.Watch(var members) ->
                step.detector = step.detector.watching(members, step.now);
            case HeartbeatEvent.HandOverAsked(var to) -> ContactPhase.handOver(step, to);
            case HeartbeatEvent.Asked(var question) -> TakeoverPhase.open(step, question);
            case HeartbeatEvent.Withdrawn(var id) -> TakeoverPhase.withdraw(step, id);
        }
    }
}
