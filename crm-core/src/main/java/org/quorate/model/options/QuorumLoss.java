package org.quorate.model.options;

import java.util.Locale;
import org.quorate.model.Configuration;

/** The values of {@code no-quorum-policy}. */
public enum QuorumLoss {

    /** Nodes without quorum stop their at-most-one resources. */
    STOP,
    /** Like STOP, but promoted instances are demoted and may keep running. */
    DEMOTE,
    /** Resources keep running on nodes without quorum, so other nodes can take over only after fencing. */
    FREEZE,
    /** Nodes without quorum keep their resources, and continue to make decisions if they can. */
    IGNORE,
    /** Like STOP, and other nodes take over after fencing. */
    FENCE;

    public static QuorumLoss of(Configuration configuration) {
        return switch (OptionCatalog.property(configuration, "no-quorum-policy").toLowerCase(Locale.ROOT)) {
            case "demote" -> DEMOTE;
            case "freeze" -> FREEZE;
            case "ignore" -> IGNORE;
            case "fence", "suicide" -> FENCE;
            default -> STOP;
        };
    }

    /** Whether nodes without quorum keep their resources. */
    public boolean isKeeping() {
        return this == FREEZE || this == IGNORE;
    }

    /** Whether a takeover from a node without quorum requires fencing. */
    public boolean needsFencing() {
        return isKeeping() || this == FENCE;
    }
}
