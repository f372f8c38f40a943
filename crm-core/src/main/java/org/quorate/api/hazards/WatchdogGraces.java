package org.quorate.api.hazards;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.text.Durations;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Families;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.SpareWatchdogs;

/**
 * Checks graces against watchdogs. The guardian feeds a watchdog through any grace. But nobody feeds it while
 * the whole machine stands still, which is what a long grace is usually meant for. Force accepts that risk.
 */
public final class WatchdogGraces {

    /** A node reports twice its watchdog's timeout plus this ({@code Watchdog.pm}). */
    private static final Duration RESET = Duration.ofMillis(500);

    private WatchdogGraces() {}

    /** Names the longest grace above the default, on the member whose watchdog is the hastiest. */
    public static List<Problem> grave(ClusterState state, Configuration configuration) {
        var hastiest = state.nodes().keySet().stream()
                .filter(node -> timeout(state, node).isPositive()
                        && !SpareWatchdogs.isSetAside(state, configuration, node))
                .min(Comparator.comparing(node -> timeout(state, node)));
        if (hastiest.isEmpty()) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(configuration, Instant.EPOCH);
        var timeout = timeout(state, hastiest.get());
        return watched(configuration, attributes).stream()
                .max(Comparator.comparing(attributes::grace))
                .filter(longest -> attributes.grace(longest).compareTo(Graces.DEFAULT) > 0
                        && attributes.grace(longest).compareTo(timeout) > 0)
                .map(longest -> problem(longest, attributes.grace(longest), hastiest.get(), timeout))
                .stream().toList();
    }

    private static Problem problem(Primitive primitive, Duration grace, NodeName node, Duration timeout) {
        var most = timeout.compareTo(Graces.DEFAULT) > 0 ? timeout : Graces.DEFAULT;
        return new Problem("primitive " + primitive.id(), "grace=" + Durations.text(grace)
                + " is too long for the watchdog of " + node
                + ", which resets a machine that stands still for "
                + Durations.text(timeout) + "; use grace=" + Durations.text(most) + " or less, or set"
                + " 'watchdog = auto " + grace.plusMillis(999).toSeconds() + "s' in quorated.conf, or a fence"
                + " device and 'watchdog = none'" + Hazards.FORCE);
    }

    /** What killing does not end, and what must run with it. They share their terms. */
    private static List<Primitive> watched(Configuration configuration, EffectiveAttributes attributes) {
        var families = new Families(configuration);
        return configuration.primitives().stream()
                .filter(one -> !one.isFenceDevice() && Claim.of(configuration, one.id()) != Claim.NOTHING
                        && MetaAttributes.exclusivity(configuration,
                                one.id()) == MetaAttributes.Exclusivity.AT_MOST_ONE
                        && !KillableAgents.isKillable(one, attributes.options(one)))
                .map(one -> families.of(one.id())).distinct().flatMap(List::stream)
                .flatMap(id -> configuration.primitive(id).stream()).toList();
    }

    /** Not positive without a watchdog. */
    private static Duration timeout(ClusterState state, NodeName node) {
        return Optional.ofNullable(state.nodes().get(node)).filter(status -> status.isMember())
                .map(status -> status.traits().resetTakes().minus(RESET).dividedBy(2)).orElse(Duration.ZERO);
    }
}
