package org.quorate.decision.fencing;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/** Whether a node can be fenced. */
public sealed interface FenceFeasibility {

    /**
     * The node can be fenced with {@code device}, run on node {@code by}. {@code failed} counts the earlier
     * attempts.
     */
    record Possible(ResourceId device, NodeName by, int failed) implements FenceFeasibility {}

    /** The first rounds of attempts have failed. The next attempt begins at {@code until}. */
    record Paused(Instant until) implements FenceFeasibility {

        public String words() {
            return "fencing failed too often (fencing-max-attempts) and is tried again at "
                    + until.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /** The node cannot be fenced. */
    record Impossible(Why why) implements FenceFeasibility {}

    /** Why a node cannot be fenced. */
    enum Why {

        DISABLED("fencing-enabled is false"), NO_DEVICE("no fence device covers it"), NOBODY(
                "no other node is available to fence it"), NO_PROOF(
                        "its fence devices cannot prove that it is off");

        private final String words;

        Why(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }
}
