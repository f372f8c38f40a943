package org.quorate.membership.heartbeat;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.Message;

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

    /** How far a replica had come when it last answered. */
    private record Place(int number, long epoch, long index, long votersVersion) {}

    private final Supplier<Lineage> own;
    private final Supplier<Optional<SoleVoter>> alone;
    private final Map<NodeName, Heard> heard = new ConcurrentHashMap<>();
    private final Map<NodeName, Place> places = new ConcurrentHashMap<>();
    private final StalePeers stalePeers = new StalePeers();

    /** @param alone empty unless this node is a sole voter */
    public Kinships(Supplier<Lineage> own, Supplier<Optional<SoleVoter>> alone) {
        this.own = own;
        this.alone = alone;
    }

    public StalePeers stalePeers() {
        return stalePeers;
    }

    /** Whether this node is a sole voter. */
    public boolean isAlone() {
        return alone.get().isPresent();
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

    /**
     * Takes note of a message, and returns what it proves against the log of a sole voter. That needs no
     * comparison with the log's end, which an old copy moves by running alone.
     */
    Optional<String> outdates(NodeName from, Frame.Core core) {
        int number = core.trailer().number();
        if (core.message() instanceof Message.Answer answer) {
            places.put(from,
                    new Place(number, core.epochs().epoch(), answer.appliedIndex(), answer.votersVersion()));
        }
        return alone.get().filter(_ -> !own.get().isExpelled(from, number))
                .filter(sole -> switch (of(core.epochs())) {
                    case DESCENDANT -> true;
                    case ANCESTOR -> core.message() instanceof Message.Answer && isAhead(from, sole);
                    // A rival remembers only what this node had applied before they parted.
                    case RIVAL -> core.trailer().yourIndex() > sole.epochBegunBy();
                    case UNSURE -> false;
                }).map(_ -> "its data folder is an old copy, because node " + from
                        + " knows of later entries of the log");
    }

    /** Whether the node was a voter in this epoch, or has gone further in an earlier one. */
    private boolean isAhead(NodeName node, SoleVoter sole) {
        var place = Objects.requireNonNull(places.get(node));
        var lineage = own.get();
        return !lineage.isExpelled(node, place.number()) && (place.epoch() == lineage.epoch()
                ? place.votersVersion() > sole.votersVersion()
                : place.index() > sole.epochBegunBy());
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

    /**
     * The nodes heard since that time whose epoch is this one or an ancestor. A sole voter also needs their
     * word that they are not ahead of it.
     */
    public SortedSet<NodeName> kin(long since) {
        var kin = those(Kinship.ANCESTOR, since);
        alone.get().ifPresent(sole -> kin.removeIf(node -> !places.containsKey(node) || isAhead(node, sole)));
        return kin;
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
