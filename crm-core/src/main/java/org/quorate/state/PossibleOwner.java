package org.quorate.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.rules.KillableAgents;
import org.quorate.rules.ResourceOptions;
import org.quorate.state.work.ActionId;

/**
 * A possible owner of an at-most-one resource. It is an incarnation with an adopted start, and without proof
 * that the resource has stopped there.
 *
 * @param grantedBy the action whose adoption made it an owner; for a reattached resource, the probe
 * @param grantedAt the log index of the grant; 0 if unknown
 * @param terms what it does without a lease, and how long a takeover must wait for it
 * @param lostAt the log index of its NodeLost; 0 while it is not lost
 * @param isolation the mechanism that ends the resource when the daemon cannot act, as this incarnation
 *     reported when it joined; a later incarnation may differ
 * @param promotion for a globally unique clone with one promotion, the last action that may have promoted the
 *     instance or found it promoted; empty once it is proven unpromoted
 */
public record PossibleOwner(NodeName node, Incarnation incarnation, ActionId grantedBy, long grantedAt,
        OwnerTerms terms, long lostAt, NodeStatus.Isolation isolation, Optional<Promotion> promotion) {

    /**
     * A possible promotion, recorded in addition to the grant of the start.
     *
     * @param at the log index at which the action was adopted or reported
     */
    public record Promotion(ActionId by, long at) {}

    /** Stands for an endless wait: a hundred years. */
    public static final Duration FOR_EVER = Duration.ofDays(36_500);

    /** An owner without a grace, and without a separate promotion: its grant is its only claim. */
    public PossibleOwner(NodeName node, Incarnation incarnation, ActionId grantedBy, long grantedAt,
            Duration takeoverWait, long lostAt, NodeStatus.Isolation isolation) {
        this(node, incarnation, grantedBy, grantedAt, OwnerTerms.waiting(takeoverWait), lostAt, isolation,
                Optional.empty());
    }

    /** How long after its last lease it may have the resource; {@link #FOR_EVER} if it may keep it. */
    public Duration takeoverWait() {
        return terms.takeoverWait();
    }

    /** Whether a live migration may have brought the resource, and no agent has seen it there yet. */
    public boolean isArriving() {
        return isolation == NodeStatus.Isolation.ARRIVING;
    }

    /** Whether a takeover needs fencing, because no wait is long enough. */
    public boolean requiresFencing() {
        return terms.isEndless();
    }

    /**
     * Whether its node has ended the resource by itself when the takeover wait is over. The isolation of the
     * owning incarnation counts, not that of a later one.
     */
    public boolean endsByItself(Primitive resource, ResourceOptions options) {
        return !requiresFencing() && switch (isolation) {
            case WATCHDOG, RESET -> true;
            case GUARDIAN -> KillableAgents.isKillable(resource, options);
            case NONE, ARRIVING -> false;
        };
    }

    public boolean isLost() {
        return lostAt > 0;
    }

    public boolean is(NodeName someNode, Incarnation someIncarnation) {
        return node.equals(someNode) && incarnation.equals(someIncarnation);
    }

    /**
     * Merges two grants to the same incarnation. The later one wins. For the same action, the first is kept.
     */
    public PossibleOwner laterGrant(PossibleOwner other) {
        var later = other.grantedBy.compareTo(grantedBy) > 0 ? other : this;
        return later.with(Stream.concat(promotion.stream(), other.promotion.stream())
                .max(Comparator.comparing(Promotion::by)));
    }

    /** Whether this owner's start or promotion was granted after the given action. */
    public boolean isGrantedAfter(ActionId action) {
        return grantedBy.compareTo(action) > 0
                || promotion.filter(promoted -> promoted.by().compareTo(action) > 0).isPresent();
    }

    /** Clears a promotion that is older than the action, which has shown the instance unpromoted. */
    public PossibleOwner demotedBy(ActionId action) {
        return with(promotion.filter(promoted -> promoted.by().compareTo(action) > 0));
    }

    public PossibleOwner with(Optional<Promotion> changed) {
        return new PossibleOwner(node, incarnation, grantedBy, grantedAt, terms, lostAt, isolation,
                changed);
    }

    /** A copy with that takeover wait, limited to {@link #FOR_EVER}. */
    public PossibleOwner waiting(Duration wanted) {
        return on(terms.withWait(wanted));
    }

    public PossibleOwner on(OwnerTerms changed) {
        return new PossibleOwner(node, incarnation, grantedBy, grantedAt, changed, lostAt, isolation,
                promotion);
    }

    public PossibleOwner isolatedBy(NodeStatus.Isolation other) {
        return new PossibleOwner(node, incarnation, grantedBy, grantedAt, terms, lostAt, other,
                promotion);
    }

    public PossibleOwner lost(long index) {
        return new PossibleOwner(node, incarnation, grantedBy, grantedAt, terms, index, isolation,
                promotion);
    }
}
