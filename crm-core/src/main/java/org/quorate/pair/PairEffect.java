package org.quorate.pair;

import java.time.Duration;
import java.util.SortedMap;
import org.quorate.agent.FenceOrder;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.Lineage;
import org.quorate.state.Command;

/** An effect that the {@link PairController} requests. */
public sealed interface PairEffect {

    /** Close the replica; answer with {@link PairEvent.Closed}. */
    record Close() implements PairEffect {}

    /** Open the replica as it was; answer with {@link PairEvent.Opened}. */
    record Reopen() implements PairEffect {}

    /** Record the warrant, and open the replica as the only one; answer with {@link PairEvent.Opened}. */
    record GoAlone(Command.WentAlone command, Lineage lineage) implements PairEffect {}

    /** Ask the devices for the peer's power; answer with {@link PairEvent.FoundOff} only if it is off. */
    record AskPower(FenceOrder question, long askedAt) implements PairEffect {}

    /** Turn the peer off; answer with {@link PairEvent.ShotEnded}. */
    record Shoot(FenceOrder order) implements PairEffect {}

    /** Fence the peer by the witness; answer with {@link PairEvent.ShotEnded}. */
    record Condemn(WitnessOrder order) implements PairEffect {}

    /** End the shot that is under way. It is still answered. */
    record HoldFire() implements PairEffect {}

    /** Turn the peer on again. Nothing depends on the outcome. */
    record PowerOn(FenceOrder order) implements PairEffect {}

    /** Submit the command to the log once. */
    record Propose(Command command) implements PairEffect {}

    /** Tell the node controller whether it should serve by itself, and what the node's checks say. */
    record Report(boolean isCutOff, SortedMap<String, String> attributes) implements PairEffect {}

    /** End the {@link LoneStart}, for as long as this daemon runs. */
    record Vouch() implements PairEffect {}

    /** Answer the operator who has forced the quorum. */
    record Answer(ForcedQuorum outcome) implements PairEffect {}

    /** Send {@link PairEvent.Looked} after that time. This replaces an earlier request. */
    record LookAgain(Duration after) implements PairEffect {}

    /** A line for the operator's log. */
    record Say(String line) implements PairEffect {}
}
