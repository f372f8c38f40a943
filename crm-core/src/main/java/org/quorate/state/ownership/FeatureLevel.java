package org.quorate.state.ownership;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.RuleChange;

/**
 * The number of the rules under which the log is applied (docs/design/log.md). Each node reports the highest
 * that it knows when it joins. Once all have reported today's, the DC stores it. It then never falls, and a
 * node below it cannot join.
 */
public final class FeatureLevel {

    /** The level of this version. */
    public static final int NEWEST = RuleChange.EVIDENCE.level();

    private FeatureLevel() {}

    /** False in the middle of a rolling upgrade. No entry that the last release lacks may be written then. */
    public static boolean isNewest(ClusterState state) {
        return state.position().level() >= NEWEST;
    }

    /**
     * Whether daemons may plan and run actions. They obey the terms that the log has stored, and a log
     * without graces stores none. Such a cluster waits until its level is raised.
     */
    public static boolean allowsActions(ClusterState state) {
        return RuleChange.GRACES.isInForce(state);
    }

    /** The nodes that have yet to join with this version. One that is away counts while it may return. */
    public static List<NodeName> awaited(ClusterState state) {
        var voters = state.voters();
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().isMember() || voters.allow(node.getKey())
                        || voters.awaited(node.getKey()).isPresent())
                .filter(node -> node.getValue().traits().featureLevel() < NEWEST).map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the DC should store today's level. A state without nodes may be one that lags. */
    public static boolean isDue(ClusterState state) {
        return !isNewest(state) && !state.nodes().isEmpty() && awaited(state).isEmpty();
    }

    /** Names something in the configuration that the last release may wrongly take for killable. */
    public static Optional<String> misreadByLastRelease(Configuration configuration) {
        for (var one : configuration.primitives()) {
            if (one.agent().equals(KillableAgents.ON_SHARED_DATA)) {
                return Optional.of(one.agent().toString());
            }
            if (MetaAttributes.unconditional(configuration, one.id(), "isolation").filter("watchdog"::equals)
                    .isPresent()) {
                return Optional.of("isolation=watchdog");
            }
        }
        return Optional.empty();
    }
}
