package org.quorate.simulation.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Dice;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** The persistent state of one log replica. It survives a power loss. */
public final class Disk {

    /** The condition of the disk. */
    enum Health {
        WELL, FULL,
        /** The log is gone. The marker stops the daemon from starting empty under its old number. */
        WIPED,
        /** An older copy was restored, and the marker does not match it. */
        STALE
    }

    /** The state at an index. It replaces all entries up to that index. */
    record Snapshot(long index, long term, ClusterState state, SortedMap<NodeName, Integer> peers) {}

    /** A command that must be the first after that index. */
    record WarrantRecord(long index, Command.WentAlone command) {}

    /** The replica number. It is incremented each time the machine returns as a new voter. */
    int number = 1;
    long term;
    @Nullable
    NodeName votedFor;
    @Nullable
    Snapshot snapshot;
    private final List<Entry> entries = new ArrayList<>();
    /** The replicas, by the index from which they apply. */
    private final NavigableMap<Long, SortedMap<NodeName, Integer>> configurations = new TreeMap<>();
    private long purged;
    /** A lower bound of the commit index. A restarted daemon replays this far before it hears any peer. */
    long replayTo;
    Health health = Health.WELL;
    /** The last decision to go on alone. */
    @Nullable
    WarrantRecord warrant;
    /** The maximum duration of a write, in nanoseconds. */
    long slowestWrite;
    /** No write completes before this time. */
    long stalledUntil;

    Disk(SortedMap<NodeName, Integer> peers) {
        configurations.put(0L, peers);
    }

    /** Draws the duration of a write that begins now. */
    long writeTakes(Dice dice, long now) {
        return Math.max(0, stalledUntil - now) + dice.between(0, slowestWrite);
    }

    /** Whether a daemon can start from this disk, now or once it has free space. */
    boolean canBegin() {
        return health == Health.WELL || health == Health.FULL;
    }

    /** Creates an empty replica with that number. It does not vote until a leader adds it. */
    void setUp(int newNumber) {
        number = newNumber;
        term = 0;
        votedFor = null;
        snapshot = null;
        warrant = null;
        entries.clear();
        configurations.clear();
        configurations.put(0L, Collections.emptySortedMap());
        purged = 0;
        replayTo = 0;
        health = Health.WELL;
    }

    /** The replicas and their numbers, from the newest configuration entry, committed or not. */
    public SortedMap<NodeName, Integer> peers() {
        return configurations.lastEntry().getValue();
    }

    /** The index of the newest configuration entry. */
    long peersSince() {
        return configurations.lastKey();
    }

    /** The replicas before the newest configuration entry; none if that is not in the log. */
    Set<NodeName> formerPeers() {
        return peersSince() > purged && entry(peersSince()).content() instanceof Entry.Peers(_, var former)
                ? former
                : Set.of();
    }

    public SortedMap<NodeName, Integer> peersAt(long index) {
        var known = configurations.floorEntry(index);
        return known == null ? peers() : known.getValue();
    }

    public long lastIndex() {
        return purged + entries.size();
    }

    /** Entries up to this index exist only in the snapshot. */
    public long purged() {
        return purged;
    }

    /** The term of an entry; 0 before the first, whose index is 1. */
    long termAt(long index) {
        if (snapshot != null && index == snapshot.index()) {
            return snapshot.term();
        }
        return index == 0 ? 0 : entry(index).term();
    }

    public Entry entry(long index) {
        return entries.get((int) (index - purged) - 1);
    }

    /** The entries after {@code from} up to {@code until}. */
    List<Entry> between(long from, long until) {
        return List.copyOf(entries.subList((int) (from - purged), (int) (until - purged)));
    }

    void add(Entry entry) {
        entries.add(entry);
        if (entry.content() instanceof Entry.Peers(var peers, _)) {
            configurations.put(lastIndex(), peers);
        }
    }

    /** The commands after that index. */
    SortedMap<Long, Command> commandsAfter(long index) {
        var commands = new TreeMap<Long, Command>();
        for (long next = Math.max(index, purged) + 1; next <= lastIndex(); next++) {
            if (entry(next).content() instanceof Entry.Ordered ordered) {
                commands.put(next, ordered.command());
            }
        }
        return commands;
    }

    /** Records the warrant, and makes this the only replica from the entry after {@code last} on. */
    void goAlone(NodeName self, long last, Command.WentAlone command) {
        truncateFrom(last + 1);
        warrant = new WarrantRecord(last, command);
        term++;
        add(new Entry(term, new Entry.Peers(new TreeMap<>(Map.of(self, number)), peers().keySet())));
    }

    void truncateFrom(long index) {
        entries.subList((int) (index - purged) - 1, entries.size()).clear();
        configurations.tailMap(index, true).clear();
    }

    /** Replaces the entries up to the index with a snapshot. */
    void snapshot(long index, ClusterState state) {
        var taken = new Snapshot(index, termAt(index), state, peersAt(index));
        entries.subList(0, (int) (index - purged)).clear();
        snapshot = taken;
        purged = index;
        configurations.headMap(index, true).clear();
        configurations.put(index, taken.peers());
        replayTo = Math.max(replayTo, index);
    }

    /** Replaces the whole log with another replica's snapshot. */
    void install(Snapshot other) {
        entries.clear();
        configurations.clear();
        configurations.put(other.index(), other.peers());
        snapshot = other;
        purged = other.index();
        replayTo = Math.max(replayTo, other.index());
    }
}
