package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.simulation.world.Invariant.Agreed;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Voter;
import org.quorate.state.ownership.MembershipFacts;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;

/** The commands that any machine has applied. Caches their results and passes them to the invariants. */
public final class CommittedLog {

    /** One entry in this many is applied by every machine. For the others the first result is reused. */
    private static final long REAPPLY_EVERY = 8;
    /** The size of the cache of membership facts; a power of two. */
    private static final int CACHED_STATES = 16;

    private record CachedFacts(ClusterState state, Standings standings, SortedSet<Owner> members) {}

    /** The result of an entry's first application. */
    private record FirstApplication(Agreed agreed, Applied applied) {

        /** Whether the result can be reused: the entry and the previous state are the same objects. */
        @SuppressWarnings("ReferenceEquality")
        boolean isReusable(ClusterState before, Entry.Ordered ordered) {
            return before == agreed.before() && ordered == agreed.entry()
                    && agreed.index() % REAPPLY_EVERY != 0;
        }
    }

    private final World world;
    private final List<Invariant> invariants;
    private final CommitObserver observer;
    private final Map<Long, FirstApplication> log = new HashMap<>();
    private final @Nullable CachedFacts[] facts = new CachedFacts[CACHED_STATES];
    private ClusterState newest = ClusterState.EMPTY;
    private Timings longestTimings = Timings.DEFAULT;
    private Machine applier;
    private long quietSince;

    CommittedLog(World world, List<Invariant> invariants) {
        this.world = world;
        this.invariants = invariants;
        observer = new CommitObserver(world);
        applier = world.machines().getFirst();
    }

    /** The machine that last applied an entry. */
    public Machine applier() {
        return applier;
    }

    /** The voters of the newest list. */
    public SortedSet<NodeName> newestVoters() {
        return newest.voters().areKnown() ? newest.voters().names() : world.voters();
    }

    /** Those voters, and the node of a pair that is out and returns by itself. */
    public SortedSet<NodeName> expectedVoters() {
        var names = new TreeSet<>(newestVoters());
        boolean hasGoneAlone = !newest.voters().lineage().epochs().isEmpty();
        newest.voters().awaited().stream()
                .filter(voter -> newest.voters().all().size() == 2
                        ? Pairs.isPair(newest)
                        : hasGoneAlone && newest.nodes().containsKey(voter.name()))
                .map(Voter::name)
                .forEach(names::add);
        return names;
    }

    Standings standings(ClusterState state) {
        return facts(state).standings();
    }

    SortedSet<Owner> members(ClusterState state) {
        return facts(state).members();
    }

    /** Caches the membership facts of a state, which machines at the same index share. */
    @SuppressWarnings("ReferenceEquality")
    private CachedFacts facts(ClusterState state) {
        int place = (int) state.position().index() & (CACHED_STATES - 1);
        var known = facts[place];
        if (known == null || known.state() != state) {
            known = new CachedFacts(state, MembershipFacts.standings(state, world.voters()),
                    MembershipFacts.members(state));
            facts[place] = known;
        }
        return known;
    }

    /** The state after the newest entry that any machine has applied. */
    public ClusterState newest() {
        return newest;
    }

    public long newestIndex() {
        return newest.position().index();
    }

    /** The time of the last commit. */
    public long quietSince() {
        return quietSince;
    }

    /** The longest timings that have been in force during the run. */
    public Timings longestTimings() {
        return longestTimings;
    }

    Applied apply(Machine machine, long index, ClusterState before, Entry.Ordered ordered) {
        applier = machine;
        var known = log.get(index);
        if (known != null && known.isReusable(before, ordered)) {
            return known.applied();
        }
        var applied = world.seams().apply(before, index, ordered.command());
        if (known == null) {
            var agreed = new Agreed(index, ordered, before, applied.state());
            log.put(index, new FirstApplication(agreed, applied));
            newest = applied.state();
            quietSince = world.agenda().now();
            if (!newest.configuration().equals(before.configuration())) {
                var timings = Owners.timings(newest.configuration());
                longestTimings = timings.failureDetection().compareTo(longestTimings.failureDetection()) > 0
                        ? timings
                        : longestTimings;
            }
            world.trace().add(machine,
                    () -> index + " " + CommandText.of(ordered.command()) + " -> " + applied.outcome());
            world.excuses().agreed(agreed);
            world.longestGrace().agreed(agreed);
            invariants.forEach(invariant -> invariant.agreed(world, agreed));
            observer.committed(ordered.command(), applied);
        } else {
            invariants.forEach(invariant -> invariant.applied(machine, known.agreed(), applied.state()));
            return known.applied();
        }
        return applied;
    }
}
