package org.quorate.state.ownership;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;
import org.quorate.model.Instances;
import org.quorate.model.OptionKind;
import org.quorate.model.SealedValues;
import org.quorate.model.validation.FirstLevel;
import org.quorate.state.Access;
import org.quorate.state.ClusterState;
import org.quorate.state.Position;
import org.quorate.state.RuleChange;

/**
 * The feature level that a node needs to join. Up to 0.3.0 it followed from the features that the cluster
 * used. A join that such a release has refused must stay refused, because the next has the same number.
 */
final class LevelInUse {

    private LevelInUse() {}

    static int of(ClusterState state) {
        return FeatureLevel.isNewest(state)
                ? state.position().level()
                : Stream.of(RuleChange.values()).filter(change -> isUsed(change, state))
                        .mapToInt(RuleChange::level).max().orElse(Position.FIRST_LEVEL);
    }

    private static boolean isUsed(RuleChange change, ClusterState state) {
        var configuration = state.configuration();
        return switch (change) {
            case CLONES -> !FirstLevel.isEnoughFor(configuration);
            case SEALED_VALUES -> !SealedValues.of(configuration).isEmpty();
            case PROMOTED_INSTANCES -> Instances.areAnyPromoted(configuration);
            case GRACES -> change.isInForce(state);
            case PAIRS -> state.voters().hasPairRules() || !state.voters().lineage().equals(Lineage.NONE);
            case ACCESS -> !state.cib().access().equals(Access.NONE);
            case ALLOWANCES -> isAnyNode(state, node -> Allowances.of(state, node).isPositive());
            case GLUE_PLUGINS -> change.isInForce(state) && configuration.primitives().stream()
                    .anyMatch(primitive -> primitive.agent().isExternalPlugin());
            case WITNESS -> Witnesses.areInUse(state);
            case FREEZES -> isAnyNode(state, node -> Freezes.grace(state, node).isPositive());
            case ENDING_FORFEITURES -> change.isInForce(state) && hasOptionsOfThatLevel(state);
            case LOCKS, LAYOUTS, KEYRING, RETURNING_OWNERS, EVIDENCE -> false;
        };
    }

    private static boolean isAnyNode(ClusterState state, Predicate<NodeName> test) {
        return state.nodes().keySet().stream().anyMatch(test);
    }

    private static boolean hasOptionsOfThatLevel(ClusterState state) {
        return state.configuration().property(OptionKind.Zone.OPTION).isPresent()
                || !SealedValues.ofAlerts(state.configuration()).isEmpty()
                || state.cib().access().tokens().values().stream().anyMatch(one -> one.until().isPresent());
    }
}
