package org.quorate.witness;

import java.util.Optional;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOutcome;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.state.WitnessStanding;

/** An effect that the {@link WitnessController} requests. They are performed in order. */
public sealed interface WitnessEffect {

    /** Save the duty for the next daemon, and give the watchdog its deadline. Without a duty it has none. */
    record Keep(Optional<Duty> duty) implements WitnessEffect {}

    /** Answer with {@link WitnessEvent.Armed} when the watchdog runs, or cannot. */
    record AwaitArming() implements WitnessEffect {}

    /** Answer with {@link WitnessEvent.Found}, also after a timeout. */
    record Read(FenceDevice device, Upkeep upkeep) implements WitnessEffect {}

    /** What a read does to the node's own mailbox first. */
    enum Upkeep {
        /**
         * The signature of the last boot stays until this one has joined, because its fencer looks for it.
         */
        NONE,
        /** Sign it, unless this boot has. */
        SIGN,
        /**
         * Also remove a reset in SBD's form. Only a node that is about to submit does, because during a move
         * from Pacemaker the reset may be meant for sbd.
         */
        SIGN_AND_EMPTY
    }

    /**
     * Write once, and to an object only if it still has that version; answer with {@link WitnessEvent.Wrote}.
     */
    record Write(NodeName target, Mail.PoisonPill pill, String version) implements WitnessEffect {}

    /** Submit the report to the log once. */
    record Report(Incarnation incarnation, WitnessStanding standing) implements WitnessEffect {}

    /** Let a sole voter join, because the witness has seen nothing that its log lacks. */
    record Vouch() implements WitnessEffect {}

    /** Ask the voters; answer with {@link WitnessEvent.Cleared}. The id is the attempt's ticket. */
    record Ask(TakeoverQuestion question) implements WitnessEffect {}

    /** Answer whoever has ordered the attempt, and withdraw its question. */
    record Ended(long ticket, NodeName target, FenceOutcome outcome) implements WitnessEffect {}
}
