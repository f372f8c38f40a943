package org.quorate.membership.heartbeat;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;

/** Finds out from the heartbeats how the other nodes' epochs relate to this node's. Thread-safe. */
public final class Kinships {

    /** How another node's epoch relates to this node's. */
    enum Kinship {
        /** It is the same, or an ancestor. */
        ANCESTOR, DESCENDANT,
        /** Neither descends from the other: both nodes have gone on alone. */
        RIVAL,
        /** It is no ancestor, and the other node has not heard this one yet. */
        UNSURE
    }

    private record Heard(EpochTrailer trailer, long at) {}

    private final Supplier<Lineage> own;
    private final Map<NodeName, Heard> heard = new ConcurrentHashMap<>();

    public Kinships(Supplier<Lineage> own) {
        this.own = own;
    }

    Lineage lineage() {
        return own.get();
    }

    EpochTrailer trailerFor(NodeName to) {
        var lineage = own.get();
        var last = heard.get(to);
        long theirs = last == null ? Lineage.FIRST : last.trailer().epoch();
        return lineage.has(theirs)
                ? new EpochTrailer(lineage.epoch(), theirs, 0)
                : new EpochTrailer(lineage.epoch(), 0, theirs);
    }

    Kinship heard(NodeName from, EpochTrailer trailer, long now) {
        heard.put(from, new Heard(trailer, now));
        return of(trailer);
    }

    private Kinship of(EpochTrailer trailer) {
        var lineage = own.get();
        if (lineage.has(trailer.epoch())) {
            return Kinship.ANCESTOR;
        }
        if (lineage.epoch() == Lineage.FIRST || trailer.known() == lineage.epoch()) {
            return Kinship.DESCENDANT;
        }
        return trailer.strange() == lineage.epoch() ? Kinship.RIVAL : Kinship.UNSURE;
    }

    /** The nodes heard since that time whose epoch is this one or an ancestor. */
    public SortedSet<NodeName> kin(long since) {
        return those(Kinship.ANCESTOR, since);
    }

    /** The rivals heard since that time. */
    public SortedSet<NodeName> rivals(long since) {
        return those(Kinship.RIVAL, since);
    }

    private SortedSet<NodeName> those(Kinship kinship, long since) {
        var nodes = new TreeSet<NodeName>();
        heard.forEach((node, last) -> {
            if (last.at() >= since && of(last.trailer()) == kinship) {
                nodes.add(node);
            }
        });
        return nodes;
    }
}
