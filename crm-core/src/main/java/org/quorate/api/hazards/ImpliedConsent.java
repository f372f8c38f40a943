package org.quorate.api.hazards;

import java.time.Instant;
import java.util.List;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.options.UnfencedPair;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ownership.Families;
import org.quorate.state.ownership.Stopgaps;

/** Keeps two lines from a guide for Pacemaker from giving data two owners. */
final class ImpliedConsent {

    private static final String REFUSAL = "may keep data, and with stonith-enabled=false and"
            + " no-quorum-policy=ignore a cut link runs it on both nodes; use a witness or a fence device in"
            + " place of these options, or take the risk with: crm configure property " + UnfencedPair.OPTION
            + "=true";

    private ImpliedConsent() {}

    static List<Problem> problems(Configuration configuration) {
        if (!UnfencedPair.isOnlyImplied(configuration)) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(configuration, Instant.EPOCH);
        var families = new Families(configuration);
        return configuration.primitives().stream()
                .filter(one -> mayKeepData(configuration, attributes, one) && families.of(one.id()).stream()
                        .noneMatch(member -> Stopgaps.needsMajority(configuration, member)))
                .map(one -> new Problem("primitive " + one.id(), REFUSAL)).toList();
    }

    /** Killing ends a replicating server too, but two of its primaries lose writes. */
    private static boolean mayKeepData(Configuration configuration, EffectiveAttributes attributes,
            Primitive primitive) {
        var claim = Claim.of(configuration, primitive.id());
        return !primitive.isFenceDevice() && claim != Claim.NOTHING
                && MetaAttributes.exclusivity(configuration, primitive.id()) == Exclusivity.AT_MOST_ONE
                && (claim == Claim.PROMOTE
                        || !KillableAgents.isKillable(primitive, attributes.options(primitive)));
    }
}
