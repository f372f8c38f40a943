package org.quorate.membership.keys;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;

/**
 * What all voters agree on about their keys. It holds no secret in clear.
 *
 * @param version grows with each change; 0 while the log has no keyring
 * @param generations those that a voter may still use, oldest first
 * @param behind the voters that have not stored the newest generation, each with the one that it has
 * @param grants the newest secrets of each voter, encrypted for its private key
 * @param outlived the removed voters that the keys need not be changed for again, as the caller names them
 */
public record Keyring(long version, List<Generation> generations, SortedMap<NodeName, Integer> behind,
        SortedMap<NodeName, String> grants, SortedSet<String> outlived) {

    /** Each one adds a certificate to every handshake, and the JDK accepts eight. */
    static final int MOST_GENERATIONS = 5;

    public Keyring {
        generations = List.copyOf(generations);
        behind = Collections.unmodifiableSortedMap(new TreeMap<>(behind));
        grants = Collections.unmodifiableSortedMap(new TreeMap<>(grants));
        outlived = Collections.unmodifiableSortedSet(new TreeSet<>(outlived));
        if (generations.isEmpty() || generations.size() > MOST_GENERATIONS) {
            throw new IllegalArgumentException("a keyring has 1 to " + MOST_GENERATIONS + " generations");
        }
    }

    static Keyring atSetUp(String authority, Secret secret) {
        return new Keyring(0, List.of(new Generation(0, authority, "", secret.fingerprint(), new TreeSet<>(),
                new TreeMap<>())), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
    }

    public Generation newest() {
        return generations.getLast();
    }

    public SortedSet<NodeName> restricted() {
        return newest().restricted();
    }

    /** The oldest generation that a voter may use. */
    int floor(NodeName voter) {
        return behind.getOrDefault(voter, newest().number());
    }

    Keyring restricting(NodeName arbiter, SortedSet<String> removed) {
        var changed = new ArrayList<>(generations);
        changed.add(changed.removeLast().restricting(arbiter));
        return new Keyring(version + 1, changed, behind, grants, version == 0 ? removed : outlived);
    }

    /** Notes that a voter has stored the newest generation, and drops those that nobody needs. */
    public Keyring takenBy(NodeName voter, int generation) {
        if (generation != newest().number() || !behind.containsKey(voter)) {
            return this;
        }
        var left = new TreeMap<>(behind);
        left.remove(voter);
        return new Keyring(version + 1, needed(generations, left), left, grants, outlived);
    }

    static List<Generation> needed(List<Generation> generations, SortedMap<NodeName, Integer> behind) {
        int oldest = behind.values().stream().min(Integer::compare).orElse(generations.getLast().number());
        return generations.stream().filter(each -> each.number() >= oldest).toList();
    }
}
