package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;

/**
 * The state of the whole cluster.
 *
 * @param time the time steps since the start
 * @param newest the last entry of the agreed log
 * @param hosts sorted by name
 */
record SearchState(int time, Agreed newest, List<Host> hosts, Spent spent, Replica.All replicas) {

    /** How many of the limited events have happened. */
    record Spent(int losses, int restarts, int late, int moves, int failures, int planned) {

        static final Spent NOTHING = new Spent(0, 0, 0, 0, 0, 0);

        /** The kinds of limited events. */
        enum Kind {
            LOSS, RESTART, LATE, MOVE, FAILURE, PLANNED
        }

        private static final int BITS = 3;

        Spent oneMore(Kind kind) {
            return switch (kind) {
                case LOSS -> new Spent(losses + 1, restarts, late, moves, failures, planned);
                case RESTART -> new Spent(losses, restarts + 1, late, moves, failures, planned);
                case LATE -> new Spent(losses, restarts, late + 1, moves, failures, planned);
                case MOVE -> new Spent(losses, restarts, late, moves + 1, failures, planned);
                case FAILURE -> new Spent(losses, restarts, late, moves, failures + 1, planned);
                case PLANNED -> new Spent(losses, restarts, late, moves, failures, planned + 1);
            };
        }

        long packed() {
            return (((((long) losses << BITS | restarts) << BITS | late) << BITS | moves) << BITS
                    | failures) << BITS | planned;
        }
    }

    SearchState {
        hosts = List.copyOf(hosts);
    }

    Host host(NodeName name) {
        return hosts.stream().filter(host -> host.name.equals(name)).findFirst().orElseThrow();
    }

    SearchState with(Host changed) {
        var others = new ArrayList<>(hosts);
        for (int i = 0; i < others.size(); i++) {
            if (others.get(i).name.equals(changed.name)) {
                others.set(i, changed);
            }
        }
        return new SearchState(time, newest, others, spent, replicas);
    }

    SearchState with(Agreed entry) {
        return new SearchState(time, entry, hosts, spent, replicas);
    }

    SearchState with(Spent more) {
        return new SearchState(time, newest, hosts, more, replicas);
    }

    SearchState with(Replica.All changed) {
        return new SearchState(time, newest, hosts, spent, changed);
    }

    SearchState later(List<Host> then) {
        return new SearchState(time + 1, newest, then, spent, replicas);
    }

    /** The number of machines on which the resource has its exclusive role. */
    long active() {
        return hosts.stream().filter(Host::isActive).count()
                + hosts.stream().filter(host -> host.machine.original().owns()).count();
    }

    /** What is wrong with this state, which is one step after that one. */
    Optional<String> breachSince(SearchState before) {
        if (!newest.upTo(before.newest.index()).equals(before.newest)) {
            return Optional.of("a committed entry is lost");
        }
        return active() > 1 ? Optional.of("two owners") : Optional.empty();
    }
}
