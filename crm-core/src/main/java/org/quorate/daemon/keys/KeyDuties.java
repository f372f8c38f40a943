package org.quorate.daemon.keys;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.api.control.ClusterKeys;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.Keyring;
import org.quorate.membership.keys.Rotation;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;
import org.quorate.state.Voters;

/**
 * What the keys need, judged from the state and the keyring.
 *
 * @param voters the list in force, also before the log has one
 */
record KeyDuties(ClusterState state, Voters voters, Keyring keyring) {

    /** Certificates are renewed this long before the first one ends. */
    static final Duration RENEWAL = Duration.ofDays(365);

    /** Each removed voter as NAME#NUMBER. One that is being replaced keeps its keys. */
    SortedSet<String> removed() {
        var removed = new TreeSet<String>();
        voters.retired().forEach((name, number) -> {
            if (voters.awaited(name).isEmpty()) {
                removed.add(name + "#" + number);
            }
        });
        return removed;
    }

    /** A cluster that still has the keys of its set-up changes them only when asked: no way leads back. */
    boolean isRotationOwed() {
        return keyring.version() > 0 && !keyring.outlived().containsAll(removed());
    }

    private SortedSet<NodeName> names(Predicate<Voter> which) {
        return voters.all().stream().filter(which).map(Voter::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    SortedSet<NodeName> all() {
        return names(_ -> true);
    }

    SortedSet<NodeName> unrestrictedArbiters() {
        return names(voter -> voter.kind() == NodeStatus.Kind.ARBITER
                && !keyring.restricted().contains(voter.name()));
    }

    SortedSet<NodeName> members() {
        return names(voter -> state.nodes().containsKey(voter.name())
                && state.nodes().get(voter.name()).isMember());
    }

    Rotation rotation(ClusterKeys.Arbiters restricting) {
        return new Rotation(all(), members(),
                restricting == ClusterKeys.Arbiters.ALL ? unrestrictedArbiters() : new TreeSet<>(),
                removed());
    }

    List<String> behind() {
        return keyring.behind().keySet().stream().filter(node -> all().contains(node))
                .map(node -> node + " has not taken the new keys, and its old ones work until it has; start "
                        + "it, or: crm cluster remove " + node)
                .toList();
    }

    List<String> advice() {
        var advice = new ArrayList<>(behind());
        unrestrictedArbiters().forEach(arbiter -> advice.add("the arbiter " + arbiter + " can read every "
                + "secret and change the configuration; once every node is upgraded: crm cluster "
                + "restrict-arbiter"));
        if (!removed().isEmpty() && (keyring.newest().number() == 0 || isRotationOwed())) {
            advice.add("the keys of the removed " + String.join(", ",
                    removed().stream().map(voter -> voter.substring(0, voter.indexOf('#'))).toList())
                    + " still work; change them: crm cluster rotate-keys");
        }
        return advice;
    }
}
