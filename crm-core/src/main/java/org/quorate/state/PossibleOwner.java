package org.quorate.state;

import java.time.Duration;
import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.text.EnumWords;
import org.quorate.rules.KillableAgents;
import org.quorate.rules.ResourceOptions;
import org.quorate.state.work.ActionId;

/**
 * A possible owner of a resource. It is an incarnation that may have the resource, and of which nothing has
 * proved the contrary yet. Only {@code ownership.OwnerMachine} changes one.
 *
 * @param grant the claim whose adoption made it an owner; for a resource that was found running, the probe
 * @param promotion for a globally unique clone with one promotion, the last action that may have promoted the
 *     instance or found it promoted, unless it is proven unpromoted since
 * @param terms what it does without a lease, and how long a takeover must wait for it
 */
public record PossibleOwner(NodeName node, Incarnation incarnation, Standing standing, Grant grant,
        Optional<Grant> promotion, Instance instance, OwnerTerms terms) {

    /** An action, and the log index at which it was adopted or reported. */
    public record Grant(ActionId by, long at) {

        public boolean isAfter(ActionId action) {
            return by.compareTo(action) > 0;
        }
    }

    /** How the owner stands with the cluster. */
    public sealed interface Standing {

        Standing MEMBER = new Member();
        Standing REVOKED = new Revoked();

        /** Its incarnation is a member, and may keep the resource. */
        record Member() implements Standing {}

        /** Its incarnation is a member, and has inherited an instance that was forfeited and must stop. */
        record Revoked() implements Standing {}

        /** Its incarnation has ended at that log index. The node's next one may get the resource back. */
        record Lost(long at, Silence silence) implements Ended {}

        /** It is lost, and a claim elsewhere or its fencing was adopted. It never gets this instance back. */
        record Forfeited(long at, Silence silence) implements Ended {}

        /** The standings of an incarnation that was declared lost, has left, or has a successor. */
        sealed interface Ended extends Standing {

            long at();

            Silence silence();
        }
    }

    /** Where the service is, and so what can end it. */
    public sealed interface Instance {

        Instance ARRIVING = new Arriving();

        /**
         * A live migration may bring it, and no agent has seen it on the node yet. No guardian or watchdog
         * covers it, and it can arrive even after a reboot.
         */
        record Arriving() implements Instance {}

        /** The node starts it, or has found it. */
        record Present(Protection protection) implements Instance {}
    }

    /** What ends an instance when its daemon cannot act. It is this incarnation's, and not a later one's. */
    public enum Protection {

        NONE, GUARDIAN, WATCHDOG,
        /** A kill would not end this instance, but the watchdog's reset does. */
        RESET;

        public static Protection of(NodeStatus.Isolation isolation) {
            return switch (isolation) {
                case NONE -> NONE;
                case GUARDIAN -> GUARDIAN;
                case WATCHDOG -> WATCHDOG;
            };
        }
    }

    /** A member that has just become an owner. */
    public static PossibleOwner of(NodeName node, Incarnation incarnation, Grant grant, Instance instance,
            OwnerTerms terms) {
        return new PossibleOwner(node, incarnation, Standing.MEMBER, grant, Optional.empty(), instance,
                terms);
    }

    public ActionId grantedBy() {
        return grant.by();
    }

    public long grantedAt() {
        return grant.at();
    }

    public Wait takeoverWait() {
        return terms.takeoverWait();
    }

    /** Whether its start or promotion was granted after that action. */
    public boolean isGrantedAfter(ActionId action) {
        return grant.isAfter(action) || promotion.filter(later -> later.isAfter(action)).isPresent();
    }

    public boolean isArriving() {
        return instance instanceof Instance.Arriving;
    }

    public boolean isProtectedBy(Protection protection) {
        return instance.equals(new Instance.Present(protection));
    }

    /** The word for its protection in snapshots and in reasons. */
    public String isolationWord() {
        return instance instanceof Instance.Present(var protection) ? EnumWords.word(protection) : "arriving";
    }

    /** Whether a takeover needs fencing, because no wait is long enough. */
    public boolean requiresFencing() {
        return takeoverWait().isEndless();
    }

    /** Whether its node has ended the resource by itself when the takeover wait is over. */
    public boolean endsByItself(Primitive resource, ResourceOptions options) {
        return !requiresFencing() && instance instanceof Instance.Present(var protection)
                && switch (protection) {
                    case WATCHDOG, RESET -> true;
                    case GUARDIAN -> KillableAgents.isKillable(resource, options);
                    case NONE -> false;
                };
    }

    public boolean isLost() {
        return standing instanceof Standing.Ended;
    }

    public boolean isForfeited() {
        return standing instanceof Standing.Forfeited || standing instanceof Standing.Revoked;
    }

    /** Whether it was lost, and its node has been away for that grace. */
    public boolean isPast(Duration grace) {
        return (standing instanceof Standing.Ended ended ? ended.silence() : Silence.justBegun()).ends(grace);
    }

    public boolean is(NodeName someNode, Incarnation someIncarnation) {
        return node.equals(someNode) && incarnation.equals(someIncarnation);
    }
}
