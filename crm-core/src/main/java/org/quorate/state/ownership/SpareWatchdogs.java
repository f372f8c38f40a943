package org.quorate.state.ownership;

import java.time.Instant;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.FencingProof;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.state.ClusterState;
import org.quorate.state.RuleChange;
import org.quorate.state.WatchdogKind;

/**
 * Keeps a watchdog that nobody has asked for from doing harm. Under a watchdog, a blackout stops data after
 * its grace. That is the price of a failover, and is not paid where the watchdog adds none.
 */
public final class SpareWatchdogs {

    private static final int VOTERS_FOR_TAKEOVER = 3;

    private SpareWatchdogs() {}

    /** Whether the node's data gets the terms that it would have without a watchdog. */
    public static boolean isSetAside(ClusterState state, Configuration configuration, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.traits().watchdog() == WatchdogKind.SPARE
                && RuleChange.EVIDENCE.isInForce(state)
                && (!OptionCatalog.isOn(configuration, "fencing-enabled")
                        || addsNoFailover(state, configuration));
    }

    /** Beside fabric fencing the terms have a deadline anyway, and only a watchdog makes that certain. */
    private static boolean addsNoFailover(ClusterState state, Configuration configuration) {
        var attributes = new EffectiveAttributes(configuration, Instant.EPOCH);
        return !FabricFencing.isUsed(configuration, attributes) && (state.nodes().size() < VOTERS_FOR_TAKEOVER
                || configuration.primitives().stream().anyMatch(FencingProof::isGivenBy));
    }
}
