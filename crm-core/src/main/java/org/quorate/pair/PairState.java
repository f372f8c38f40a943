package org.quorate.pair;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.NodeName;

/**
 * What the {@link PairController} remembers. Times are nanoseconds on CLOCK_BOOTTIME.
 *
 * @param examined what the replica held when it was last closed, until the peer answers again
 * @param notBefore the earliest time for the next shot or proposal
 * @param report what the node controller was last told
 * @param waiting what the node waits for, in words; empty while its peer answers
 */
public record PairState(NodeName self, Stage stage, Timers timers, Optional<WholeLog> examined,
        Attempts attempts,
        long notBefore, Reported report, String waiting) {

    public static PairState initial(NodeName self, long now) {
        return new PairState(self, new Stage.Watching(), Timers.startedAt(now), Optional.empty(),
                Attempts.NONE, now,
                new Reported(new PairEffect.Report(false, new TreeMap<>()), now), "");
    }

    record Reported(PairEffect.Report what, long at) {}

    /** The legal changes are Watching to Closing, perhaps to Shooting, to Opening, and to Watching again. */
    sealed interface Stage {

        record Watching() implements Stage {}

        /** The replica is closing, perhaps on the word of the operator {@code forcedBy}. */
        record Closing(Optional<String> forcedBy) implements Stage {}

        record Shooting(WholeLog log, PeerFencing.Shot shot, long epoch) implements Stage {}

        /** The replica is opening. The effects follow when it is open, and a warrant is durable. */
        record Opening(List<PairEffect> then) implements Stage {}
    }
}
