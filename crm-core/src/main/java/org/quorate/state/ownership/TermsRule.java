package org.quorate.state.ownership;

import static org.quorate.model.text.Durations.longer;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Claim;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.QuorumLoss;
import org.quorate.model.text.Durations;
import org.quorate.rules.BooleanWords;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Terms;
import org.quorate.state.Wait;

/**
 * Computes the terms that a state asks for (docs/design/terms.md). They become part of the state, so a
 * change of this rule or of {@link KillableAgents} needs a feature level.
 */
public final class TermsRule {

    /** Without a time to stop, a node with a watchdog would be reset at the end of every grace. */
    private static final Duration STOP_BEFORE_RESET = Duration.ofSeconds(5);
    /** With the longest grace and lease, a wait stays below the hour for which voters remember answers. */
    private static final Duration LONGEST_STOP = Duration.ofMinutes(30);

    private final ClusterState state;
    private final EffectiveAttributes attributes;
    private final Families together;
    private final boolean isQuorumGivenUp;
    private final boolean takeoverNeedsPowerOff;
    /** In a pair waiting proves nothing, and a dead peer must not stop the survivor's resources. */
    private final boolean isPair;
    private final Map<Family, Need> needs = new HashMap<>();
    private final Map<NodeName, Duration> allowances = new HashMap<>();

    /** The at-most-one resources that must run together on a node, named by the first. */
    private record Family(ResourceId first, NodeName node) {}

    /**
     * What a resource needs, or a family.
     *
     * @param stopping the timeouts of its demotions and stops, added up
     */
    private record Need(Guard guard, Optional<Duration> grace, Duration stopping) {

        Need and(Need other) {
            return new Need(guard.orGentler(other.guard),
                    Optional.of(longer(graceOrDefault(), other.graceOrDefault())),
                    stopping.plus(other.stopping));
        }

        Duration graceOrDefault() {
            return grace.orElse(guard.isEndedByKilling() ? Duration.ZERO : Graces.DEFAULT);
        }
    }

    public TermsRule(ClusterState state, Instant at) {
        this.state = state;
        attributes = new EffectiveAttributes(state.configuration(), at);
        together = new Families(state.configuration());
        isPair = Pairs.keepsEverything(state);
        isQuorumGivenUp = Graces.isQuorumGivenUp(state);
        takeoverNeedsPowerOff = OptionCatalog.isOn(state.configuration(), "fencing-enabled")
                && !FabricFencing.isUsed(state.configuration(), attributes);
    }

    /** The terms for a resource on a member. A deleted resource keeps what it has. */
    public Terms of(ResourceId id, NodeName node, Optional<Terms> present) {
        var primitive = state.configuration().primitive(id);
        if (primitive.isEmpty()) {
            return present.map(terms -> priced(id, node, terms.guard(), terms.grace(), terms.stopTime()))
                    .orElseGet(() -> priced(id, node, Guard.STOP, Duration.ZERO, Duration.ZERO));
        }
        if (!Claims.isExclusive(state, id)) {
            var own = need(primitive.get(), node);
            return priced(id, node, own.guard() == Guard.UNMANAGED ? Guard.UNMANAGED : Guard.KEEP,
                    own.grace().orElse(Duration.ZERO), Duration.ZERO);
        }
        var need = needs.computeIfAbsent(new Family(together.of(id).getFirst(), node), this::need);
        var stopTime = need.guard() == Guard.WATCHDOG ? STOP_BEFORE_RESET : Duration.ZERO;
        var allowance = need.guard().hasDeadline()
                ? allowances.computeIfAbsent(node, _ -> Allowances.of(state, node))
                : Duration.ZERO;
        var grace = longer(need.graceOrDefault(), Freezes.grace(state, node));
        if (!isQuorumGivenUp || !need.guard().hasDeadline()) {
            return priced(id, node, need.guard(), grace, stopTime.plus(allowance));
        }
        var stopping = need.stopping().compareTo(LONGEST_STOP) < 0 ? need.stopping() : LONGEST_STOP;
        return priced(id, node, need.guard() == Guard.PAUSE ? Guard.STOP : need.guard(),
                longer(grace, Graces.withoutQuorum(state.configuration())),
                longer(stopTime, stopping).plus(allowance));
    }

    private Need need(Family family) {
        return together.of(family.first()).stream().filter(id -> Claims.isExclusive(state, id))
                .flatMap(id -> state.configuration().primitive(id).stream())
                .map(member -> need(member, family.node())).reduce(Need::and).orElseThrow();
    }

    private Need need(Primitive primitive, NodeName node) {
        var meta = attributes.meta(primitive);
        var stopping = attributes.timeout(primitive, "stop_0");
        if (Claims.isOwnedWherePromoted(state, primitive.id())) {
            stopping = stopping.plus(attributes.timeout(primitive, "demote_0"));
        }
        return new Need(guard(primitive, meta, node),
                Optional.ofNullable(meta.get("grace")).flatMap(Durations::parse).map(Graces::withinLimits),
                stopping);
    }

    private Guard guard(Primitive primitive, Map<String, String> meta, NodeName node) {
        var options = attributes.options(primitive);
        if (Maintenance.leavesAlone(state, options, node)) {
            return Guard.UNMANAGED;
        }
        var policy = QuorumLoss.of(state.configuration());
        if (policy.isKeeping() || isPair) {
            return Guard.KEEP;
        }
        var isolation = isolation(primitive.id(), node);
        boolean isWaitedFor = isolation != Isolation.NONE
                && !(policy.needsFencing() && takeoverNeedsPowerOff);
        if (isWaitedFor && KillableAgents.isKillable(primitive, options)
                && !needsReset(primitive.id(), node)) {
            return mayBePaused(primitive, meta) ? Guard.PAUSE : Guard.STOP;
        }
        if (isWaitedFor && isolation == Isolation.WATCHDOG
                && !SpareWatchdogs.isSetAside(state, state.configuration(), node)) {
            return Guard.WATCHDOG;
        }
        return takeoverNeedsPowerOff ? Guard.FENCING : Guard.STOP;
    }

    /** A promoted instance is demoted, and one that migrates has a peer that would wait for it. */
    private boolean mayBePaused(Primitive primitive, Map<String, String> meta) {
        return KillableAgents.isPausable(primitive)
                && !meta.getOrDefault("on-lease-loss", "").equalsIgnoreCase("stop")
                && !BooleanWords.isTrue(meta.getOrDefault("allow-migrate", ""))
                && Claim.of(state.configuration(), primitive.id()) == Claim.START
                && !Claims.isOwnedWherePromoted(state, primitive.id());
    }

    private boolean needsReset(ResourceId id, NodeName node) {
        return state.resource(id).owners().stream()
                .anyMatch(owner -> owner.node().equals(node)
                        && owner.isProtectedBy(PossibleOwner.Protection.RESET));
    }

    /** What the node can do, unless it has found that this instance would escape it. */
    private Isolation isolation(ResourceId id, NodeName node) {
        var status = state.nodes().get(node);
        return status == null || state.resource(id).owners().stream()
                .anyMatch(
                        owner -> owner.is(node, status.incarnation())
                                && owner.isProtectedBy(PossibleOwner.Protection.NONE))
                                        ? Isolation.NONE
                                        : Owners.isolationOf(state, status);
    }

    private Terms priced(ResourceId id, NodeName node, Guard guard, Duration grace, Duration stopTime) {
        var status = state.nodes().get(node);
        var more = grace.plus(stopTime);
        if (status != null && guard == Guard.WATCHDOG) {
            more = more.plus(status.traits().resetTakes());
        }
        if (status != null && status.presence() == Presence.RESTARTING) {
            more = more.plus(Command.NodeRestarting.WINDOW);
        }
        boolean isEndless = isPair || guard == Guard.FENCING || guard == Guard.UNMANAGED;
        return new Terms(guard, grace, stopTime, isEndless
                ? Wait.endless()
                : TakeoverWaits.takeoverWait(state, id).plus(Wait.of(Timings.withDrift(more))));
    }
}
