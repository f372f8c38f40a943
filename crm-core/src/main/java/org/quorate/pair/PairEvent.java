package org.quorate.pair;

import java.util.Set;
import java.util.SortedMap;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;

/** An input of the {@link PairController}. */
public sealed interface PairEvent {

    /** Something may have changed, or the time of {@link PairEffect.LookAgain} has come. */
    record Looked() implements PairEvent {}

    /**
     * The replica is closed.
     *
     * @param later the commands of its log after the applied state, by index
     * @param epoch a random number other than 0
     */
    record Closed(SortedMap<Long, Command> later, Set<NodeName> replicas, long epoch) implements PairEvent {}

    /** The answer to the {@link PairEffect.AskPower} of that time. */
    record FoundOff(long askedAt) implements PairEvent {}

    /** The fence device has answered, or was given up on. */
    record ShotEnded(boolean isOff) implements PairEvent {}

    /** The replica is open again. */
    record Opened() implements PairEvent {}

    /** The operator has confirmed that all other voters are off. */
    record ForceAsked(String user) implements PairEvent {}
}
