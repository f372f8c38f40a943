package org.quorate.api.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.NoQuorumView;
import org.quorate.membership.NodeName;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.UnfencedPair;
import org.quorate.rules.Observers;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;

/** What status says of a node without a majority, and of two machines. */
public final class PairNotes {

    public static final String TO_CONFIRM_UNFENCED = "to take over without proof, as Pacemaker does: "
            + "crm configure property " + UnfencedPair.OPTION + "=true";

    /** After this long without a majority, status names the way out. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    private PairNotes() {}

    static List<String> of(ClusterSnapshot snapshot) {
        var state = snapshot.state();
        var notes = new ArrayList<String>();
        snapshot.alone().map(NoQuorumView::served).filter(served -> !served.isEmpty())
                .ifPresent(
                        served -> notes.add("this node serves " + names(served)
                                + " without a majority; the other node may serve that too"));
        if (snapshot.alone().isPresent() && !state.nodes().isEmpty()
                && snapshot.view().heard().contactAge().compareTo(LASTING) >= 0) {
            notes.add(
                    "'crm cluster force-quorum' goes on without the other voters, if they are off");
        }
        state.voters().awaited().stream()
                .filter(voter -> state.voters().lineage().isExpelled(voter.name(), voter.number() - 1)
                        && voter.number() > 1)
                .forEach(voter -> notes.add(wayBack(voter.name(), voter.number())));
        if (snapshot.alone().isEmpty()) {
            notes.addAll(silentObservers(state));
            if (UnfencedPair.isUndecided(state.configuration()) && areTwo(snapshot)) {
                notes.add("neither node takes over from a silent one; " + TO_CONFIRM_UNFENCED);
            } else if (isUnpaired(snapshot)) {
                notes.add(
                        "with two voters, neither goes on without the other; to let one fence the other and "
                                + "go on alone: crm configure property " + Pairs.OPTION + "=true");
            }
        }
        return notes;
    }

    public static String wayBack(NodeName node, int number) {
        return node
                + " must not start with its old state; before its daemon starts, type there: quorated rejoin "
                + "--number " + number;
    }

    private static boolean areTwo(ClusterSnapshot snapshot) {
        var voters = snapshot.view().quorum().voters();
        return voters.size() == 2 && Stopgaps.dataNodes(snapshot.state()).equals(voters);
    }

    /** A cluster whose rules are about to be turned on needs no advice. */
    private static boolean isUnpaired(ClusterSnapshot snapshot) {
        var state = snapshot.state();
        return areTwo(snapshot) && !Stopgaps.isUnfenced(state)
                && !state.voters().hasPairRules()
                && OptionCatalog.property(state.configuration(), Pairs.OPTION).isEmpty()
                && !Pairs.beginUnasked(state);
    }

    private static List<String> silentObservers(ClusterState state) {
        var notes = new ArrayList<String>();
        for (var observer : Observers.of(state.configuration())) {
            state.nodes().forEach((node, status) -> {
                if (status.isMember() && status.traits().kind() == NodeStatus.Kind.NODE
                        && !Observers.answers(observer, status.attributes())) {
                    notes.add("observer " + observer.id() + " does not answer on " + node + "; without one, "
                            + node
                            + " neither serves nor fences when it misses its peer. Check its target, or add "
                            + "another");
                }
            });
        }
        return notes;
    }

    public static String names(Collection<?> names) {
        return names.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
