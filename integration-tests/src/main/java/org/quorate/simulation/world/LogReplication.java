package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.FaultEffectCounts;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.world.Entry.Content;

/**
 * The leader's side of a {@link SimulatedReplica}: appends, replicates and commits entries, and changes
 * replicas.
 */
final class LogReplication {

    private static final long BEAT = 250_000_000L;
    private static final int MOST_AT_ONCE = 64;
    /** The timeout of one attempt to add a replica that is not running. */
    private static final long CHANGE_LIMIT = 5_000_000_000L;

    /** A new replica that catches up before it counts. */
    private record Newcomer(NodeName name, int number, SortedMap<NodeName, Integer> peers) {}

    private final SimulatedReplica replica;
    private final NodeName self;
    private final Disk disk;
    private final Life life;
    private final Dice dice;
    private final SimulatedReplica.ReplicaHost host;
    private final FaultEffectCounts happenings;
    private final Map<NodeName, Long> matched = new HashMap<>();
    private final Map<NodeName, Long> next = new HashMap<>();
    private @Nullable Newcomer newcomer;

    LogReplication(SimulatedReplica replica, Machine machine, Life life, SimulatedReplica.ReplicaHost host) {
        this.replica = replica;
        this.self = machine.name();
        this.disk = machine.disk();
        this.life = life;
        this.dice = machine.world().dice();
        this.host = host;
        this.happenings = machine.world().happenings();
    }

    /** Forgets the followers' progress and writes the first entry of a term. */
    void beginTerm() {
        matched.clear();
        next.clear();
        others(voter -> next.put(voter, disk.lastIndex() + 1));
        write(new Entry.Opening(self));
    }

    boolean isAddingReplica() {
        return newcomer != null;
    }

    void stopAddingReplica() {
        newcomer = null;
    }

    void transfer(NodeName to) {
        if (replica.leads() && matched.getOrDefault(to, 0L) == disk.lastIndex()) {
            host.send(to, new LogMessage.HandOver(disk.term));
        }
    }

    void others(java.util.function.Consumer<NodeName> each) {
        for (var peer : disk.peers().keySet()) {
            if (!peer.equals(self)) {
                each.accept(peer);
            }
        }
        if (newcomer != null) {
            each.accept(newcomer.name());
        }
    }

    /** The known number of that node's replica, or 0. */
    int numberOf(NodeName peer) {
        return newcomer != null && newcomer.name().equals(peer)
                ? newcomer.number()
                : disk.peers().getOrDefault(peer, 0);
    }

    /** A new replica catches up first. A removal is written at once. */
    void changePeers(SortedMap<NodeName, Integer> from, SortedMap<NodeName, Integer> to) {
        if (!replica.peers().equals(from) || from.isEmpty()) {
            return;
        }
        var added = new TreeMap<>(to);
        added.entrySet().removeAll(from.entrySet());
        if (added.isEmpty()) {
            write(new Entry.Peers(to, disk.peers().keySet()));
            return;
        }
        var first = added.firstEntry();
        var comes = new Newcomer(first.getKey(), first.getValue(), to);
        newcomer = comes;
        matched.remove(comes.name());
        next.put(comes.name(), disk.lastIndex() + 1);
        replicate(comes.name());
        life.in(CHANGE_LIMIT, () -> {
            if (comes.equals(newcomer)) {
                newcomer = null;
            }
        });
    }

    void beat(long term) {
        if (replica.leads() && disk.term == term) {
            others(voter -> next.put(voter,
                    matched.getOrDefault(voter, next.getOrDefault(voter, 1L) - 1) + 1));
            others(this::replicate);
            life.in(BEAT, () -> beat(term));
        }
    }

    void write(Content content) {
        disk.add(new Entry(disk.term, content));
        long written = disk.lastIndex();
        long term = disk.term;
        long takes = disk.writeTakes(dice, life.now());
        if (takes == 0) {
            matched.put(self, written);
        } else {
            happenings.note(FaultEffect.WRITE_SLOW);
            life.in(takes, () -> {
                if (replica.leads() && disk.term == term) {
                    matched.merge(self, written, Math::max);
                    commit();
                }
            });
        }
        others(this::replicate);
        commit();
    }

    /** Sends the entries that the peer may lack and assumes that they arrive. The next beat retries. */
    private void replicate(NodeName to) {
        long from = next.getOrDefault(to, 1L);
        long until = Math.min(disk.lastIndex(), from + MOST_AT_ONCE - 1);
        var snapshot = disk.snapshot;
        if (snapshot != null && from <= disk.purged()) {
            host.send(to, new LogMessage.Install(disk.term, snapshot));
            next.put(to, snapshot.index() + 1);
            return;
        }
        var entries = disk.between(from - 1, until);
        host.send(to, new LogMessage.Append(disk.term, from - 1, disk.termAt(from - 1), entries,
                replica.applier().committed()));
        next.put(to, until + 1);
    }

    void appended(NodeName from, LogMessage.Appended appended) {
        if (!replica.leads() || appended.term() != disk.term) {
            return;
        }
        if (!appended.fits()) {
            next.put(from, Math.max(matched.getOrDefault(from, 0L), appended.match()) + 1);
            replicate(from);
            return;
        }
        matched.merge(from, appended.match(), Math::max);
        addIfCaughtUp(from);
        commit();
        if (next.getOrDefault(from, 1L) <= disk.lastIndex()) {
            replicate(from);
        }
    }

    /** Adds a new replica once it has caught up. */
    private void addIfCaughtUp(NodeName from) {
        var comes = newcomer;
        if (comes != null && comes.name().equals(from)
                && matched.getOrDefault(from, 0L) >= disk.lastIndex()) {
            newcomer = null;
            write(new Entry.Peers(comes.peers(), disk.peers().keySet()));
        }
    }

    /**
     * Advances the commit index. Entries of earlier terms are committed only together with one of this term.
     */
    private void commit() {
        long committed = replica.applier().committed();
        for (long index = disk.lastIndex(); index > committed && disk.termAt(index) == disk.term; index--) {
            long reached = index;
            if (replica.isMajority(disk.peers().keySet().stream()
                    .filter(peer -> matched.getOrDefault(peer, 0L) >= reached).toList())) {
                committed = index;
            }
        }
        if (committed > replica.applier().committed()) {
            replica.applier().commitUpTo(committed);
            others(this::replicate);
            if (!replica.isPeer(self) && disk.peersSince() <= replica.applier().committed()) {
                replica.follow(null);
            }
        }
    }
}
