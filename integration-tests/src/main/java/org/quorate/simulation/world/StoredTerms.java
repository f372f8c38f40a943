package org.quorate.simulation.world;

import java.time.Duration;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Terms;

/** The little that the invariants read of the terms in the log. */
public final class StoredTerms {

    private StoredTerms() {}

    /** How long the others wait for the node's resource; empty if waiting is not enough for them. */
    public static Optional<Duration> waitedFor(ClusterState state, ResourceId resource, NodeName node) {
        var owners = state.resource(resource).owners().stream().filter(owner -> owner.node().equals(node))
                .toList();
        return owners.stream().allMatch(StoredTerms::endsByItself)
                ? owners.stream().flatMap(owner -> owner.takeoverWait().limit().stream())
                        .max(Duration::compareTo)
                : Optional.empty();
    }

    private static boolean endsByItself(PossibleOwner owner) {
        return !owner.requiresFencing() && owner.terms().newest().map(Terms::guard)
                .filter(guard -> guard == Guard.WATCHDOG
                        ? owner.isProtectedBy(PossibleOwner.Protection.WATCHDOG)
                                || owner.isProtectedBy(PossibleOwner.Protection.RESET)
                        : guard.hasDeadline() && !owner.terms().isUnconfirmed())
                .isPresent();
    }

    /** Whether the owner has confirmed its terms, which is what a command that lengthens them waits for. */
    static boolean areConfirmed(PossibleOwner owner) {
        return !owner.terms().isUnconfirmed();
    }
}
