package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;
import org.quorate.membership.VoterList;

/**
 * The voter list. Each version differs from the last by one voter. The next version follows only when this
 * one has settled ({@link Command.VotersSettled}). A new voter is awaited until its replica of the log is
 * complete ({@link Command.VoterAdmitted}).
 *
 * @param version 1 for the list of the set-up. It is 0 while the log has no list; the list from the settings
 *     then counts as version 1
 * @param listed the current voters
 * @param former the names in the previous list; empty when the last change has settled
 * @param awaited the nodes that are to become voters: one, or all that a forced quorum has left behind
 * @param retired the highest number ever used by each name that is neither listed nor awaited
 * @param changedAt when the list last changed
 * @param hasPairRules whether two data nodes without a third voter are a {@code Pairs pair}; never unset
 */
public record Voters(long version, SortedMap<NodeName, Listed> listed, SortedSet<NodeName> former,
        List<Voter> awaited, SortedMap<NodeName, Integer> retired, Instant changedAt,
        boolean hasPairRules, Lineage lineage) {

    public static final Voters NONE = new Voters(0, new TreeMap<>(), new TreeSet<>(), List.of(),
            new TreeMap<>(), Instant.EPOCH);

    /** The version of the list from the settings. */
    public static final long AT_SET_UP = 1;

    /** More voters would make each commit slower, and not safer. */
    public static final int MOST = 7;

    /**
     * A voter in the list.
     *
     * @param since the version that added it
     */
    public record Listed(Voter voter, long since) {}

    public Voters {
        listed = Frozen.of(listed);
        former = Collections.unmodifiableSortedSet(new TreeSet<>(former));
        awaited = List.copyOf(awaited);
        retired = Frozen.of(retired);
    }

    /** A list of a cluster that has never been a pair, in its first epoch. */
    public Voters(long version, SortedMap<NodeName, Listed> listed, SortedSet<NodeName> former,
            List<Voter> awaited, SortedMap<NodeName, Integer> retired, Instant changedAt) {
        this(version, listed, former, awaited, retired, changedAt, false, Lineage.NONE);
    }

    /** This list, or that of the settings while the log has none. */
    public Voters or(Collection<Voter> ofSettings, Instant at) {
        return areKnown() ? this : atSetUp(ofSettings, at);
    }

    /** The initial voter list, from the settings. */
    private static Voters atSetUp(Collection<Voter> voters, Instant at) {
        var listed = new TreeMap<NodeName, Listed>();
        voters.forEach(voter -> listed.put(voter.name(), new Listed(voter, 0)));
        return new Voters(AT_SET_UP, listed, new TreeSet<>(), List.of(), new TreeMap<>(), at);
    }

    /** Whether the log has a voter list. */
    public boolean areKnown() {
        return version > 0;
    }

    public boolean haveSettled() {
        return former.isEmpty();
    }

    public SortedSet<NodeName> names() {
        return new TreeSet<>(listed.keySet());
    }

    /** Whether a node is in the list. While the log has no list, every node is. */
    public boolean allow(NodeName node) {
        return !areKnown() || listed.containsKey(node);
    }

    /** The listed voters and the awaited one. */
    public List<Voter> all() {
        var all = new ArrayList<Voter>();
        listed.values().forEach(each -> all.add(each.voter()));
        all.addAll(awaited);
        return List.copyOf(all);
    }

    public Optional<Voter> awaited(NodeName name) {
        return awaited.stream().filter(voter -> voter.name().equals(name)).findFirst();
    }

    /** The number that an unlisted node gets when it is added. */
    public int nextNumber(NodeName name) {
        return awaited(name).map(Voter::number).orElse(retired.getOrDefault(name, 0)) + 1;
    }

    public VoterList list(Duration settleWait) {
        var since = new TreeMap<NodeName, Long>();
        listed.forEach((name, each) -> since.put(name, each.since()));
        return new VoterList(version, since, former, settleWait);
    }

    /** Awaits that voter, in place of an earlier one of its name. */
    public Voters awaiting(Voter voter) {
        var all = new ArrayList<>(awaitedBut(voter.name()));
        all.add(voter);
        return new Voters(version, listed, former, all, retired, changedAt, hasPairRules, lineage);
    }

    private List<Voter> awaitedBut(NodeName name) {
        return awaited.stream().filter(voter -> !voter.name().equals(name)).toList();
    }

    /** Drops an awaited voter. Its number is not used again. */
    public Voters notAwaiting(Voter voter) {
        var used = new TreeMap<>(retired);
        used.put(voter.name(), voter.number());
        return new Voters(version, listed, former, awaitedBut(voter.name()), used, changedAt, hasPairRules,
                lineage);
    }

    /** The next list, with an awaited voter added. */
    public Voters admitted(Voter voter, Instant at) {
        var next = new TreeMap<>(listed);
        next.put(voter.name(), new Listed(voter, version + 1));
        var used = new TreeMap<>(retired);
        used.remove(voter.name());
        return new Voters(version + 1, next, names(), awaitedBut(voter.name()), used, at, hasPairRules,
                lineage);
    }

    /** The next list, with that voter removed. */
    public Voters without(Voter voter, Instant at) {
        var next = new TreeMap<>(listed);
        next.remove(voter.name());
        var used = new TreeMap<>(retired);
        used.put(voter.name(), voter.number());
        return new Voters(version + 1, next, names(), awaited, used, at, hasPairRules, lineage);
    }

    /** The same list and version, because addresses change no majority. */
    public Voters withAddressesOf(List<Voter> voters) {
        var next = new TreeMap<>(listed);
        voters.forEach(
                voter -> next.computeIfPresent(voter.name(), (_, old) -> new Listed(voter, old.since())));
        return new Voters(version, next, former, awaited, retired, changedAt, hasPairRules, lineage);
    }

    public Voters settled() {
        return new Voters(version, listed, new TreeSet<>(), awaited, retired, changedAt, hasPairRules,
                lineage);
    }

    public Voters withPairRules() {
        return new Voters(version, listed, former, awaited, retired, changedAt, true, lineage);
    }

    /**
     * The next list, in which that voter is alone and awaits the others. It needs no time to settle, because
     * the others hold nothing under the old one.
     */
    public Voters alone(Voter sole, Command.WentAlone went) {
        var leftBehind = new TreeMap<NodeName, Integer>();
        var others = new ArrayList<Voter>();
        for (var other : all().stream().filter(voter -> !voter.equals(sole)).toList()) {
            if (went.warrant() == Warrant.FORCED) {
                leftBehind.put(other.name(), other.number());
            }
            others.add(went.warrant() == Warrant.FORCED ? other.numbered(other.number() + 1) : other);
        }
        var next = new TreeMap<NodeName, Listed>();
        next.put(sole.name(), listed.getOrDefault(sole.name(), new Listed(sole, version + 1)));
        return new Voters(version + 1, next, new TreeSet<>(), others, retired, went.at(), hasPairRules,
                lineage.next(went.epoch(), leftBehind));
    }
}
