package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.Map;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.FaultEffectCounts;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.world.Entry.Call;
import org.quorate.simulation.world.Entry.Content;
import org.quorate.state.Outcome;

/** Applies a replica's committed entries and snapshots, and answers the submissions that wait for them. */
final class LogApplier {

    private final SimulatedReplica replica;
    private final Disk disk;
    private final Life life;
    private final Dice dice;
    private final SimulatedReplica.ReplicaHost host;
    private final FaultEffectCounts happenings;
    private final Map<Call, NodeName> waiting = new HashMap<>();
    private final Map<Call, Outcome> outcomes = new HashMap<>();
    private long opening;
    private long committed;
    private long applied;
    private long lag;

    LogApplier(SimulatedReplica replica, Machine machine, Life life, SimulatedReplica.ReplicaHost host) {
        this.replica = replica;
        this.disk = machine.disk();
        this.life = life;
        this.dice = machine.world().dice();
        this.happenings = machine.world().happenings();
        this.host = host;
    }

    /** Restores the snapshot and applies the entries known to be committed. */
    void replay() {
        var snapshot = disk.snapshot;
        if (snapshot != null) {
            applied = snapshot.index();
            host.restore(snapshot.state());
        }
        committed = Math.max(disk.replayTo, applied);
        applyCommitted();
    }

    /** Installs a leader's snapshot if it is ahead of the commit index. */
    void install(Disk.Snapshot snapshot) {
        if (snapshot.index() > committed) {
            happenings.note(FaultEffect.SNAPSHOT_INSTALLED);
            disk.install(snapshot);
            committed = snapshot.index();
            applied = snapshot.index();
            host.restore(snapshot.state());
        }
    }

    /** Records the index of the first entry of this leader's term. */
    void termOpenedAt(long index) {
        opening = index;
    }

    /** Whether the first entry of this leader's term has been applied. */
    boolean hasAppliedOpening() {
        return applied >= opening;
    }

    /** Drops the pending submissions without answering them. */
    void dropWaiting() {
        waiting.clear();
    }

    long committed() {
        return committed;
    }

    void commitUpTo(long index) {
        committed = index;
        applyLater();
    }

    long applied() {
        return applied;
    }

    /** Sets the delay between learning of a commit and applying it. */
    void lag(long nanos) {
        lag = nanos;
        applyLater();
    }

    /** Takes a snapshot of the applied state and purges the entries up to it. */
    void takeSnapshot() {
        if (applied > disk.purged()) {
            happenings.note(FaultEffect.SNAPSHOT_TAKEN);
            disk.snapshot(applied, host.state());
        }
    }

    void applyLater() {
        if (lag == 0) {
            applyCommitted();
        } else {
            happenings.note(FaultEffect.LOG_LAGGED);
            life.in(lag, this::applyCommitted);
        }
    }

    private void applyCommitted() {
        while (applied < committed && !replica.isClosed()) {
            applied++;
            var content = disk.entry(applied).content();
            switch (content) {
                case Entry.Ordered ordered -> answer(ordered.call(), host.apply(applied, ordered));
                case Entry.Token(var call) -> answer(call, new Outcome.Accepted(applied));
                case Entry.Opening _,Entry.Peers _ -> {
                }
            }
            host.applied(applied, content);
            if (replica.leads() && applied == opening) {
                host.leadershipMoved();
            }
        }
        disk.replayTo = Math.max(disk.replayTo, applied - dice.below(40));
    }

    private void answer(Call call, Outcome outcome) {
        outcomes.put(call, outcome);
        var asker = waiting.remove(call);
        if (asker != null) {
            host.send(asker, new LogMessage.Offered(call, new Answer.Agreed(outcome)));
        }
    }

    void offered(NodeName from, Call call, Content content) {
        var known = outcomes.get(call);
        if (!replica.leads() || applied < opening) {
            host.send(from, new LogMessage.Offered(call, new Answer.NotTaken("is not the leader")));
        } else if (known != null) {
            host.send(from, new LogMessage.Offered(call, new Answer.Agreed(known)));
        } else if (waiting.containsKey(call)) {
            waiting.put(call, from);
        } else if (host.pendingWarrant()
                .map(first -> !(content instanceof Entry.Ordered ordered && ordered.command().equals(first)))
                .orElse(!host.hasContact())) {
            host.send(from, new LogMessage.Offered(call,
                    new Answer.NotTaken("this leader has no contact to a majority of voters")));
        } else {
            waiting.put(call, from);
            replica.replication().write(content);
        }
    }
}
