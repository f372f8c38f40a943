package org.quorate.model.options;

import org.quorate.model.Configuration;

/**
 * Two nodes of which each takes everything over from a silent peer, as under Pacemaker with fencing off and
 * {@code no-quorum-policy=ignore}. Earlier releases waited instead, so those two need a confirmation.
 */
public final class UnfencedPair {

    /** The cluster option that holds the confirmation. */
    public static final String OPTION = "unfenced-pair";

    /**
     * The value that a commit fills in by itself. Every release reads it as true, and its spelling tells that
     * the operator has not typed it.
     */
    public static final String IMPLIED = "on";

    private UnfencedPair() {}

    /** Whether Pacemaker's two options ask for it. */
    public static boolean isAskedFor(Configuration configuration) {
        return !OptionCatalog.isOn(configuration, "fencing-enabled")
                && QuorumLoss.of(configuration) == QuorumLoss.IGNORE;
    }

    public static boolean isConfirmed(Configuration configuration) {
        return OptionCatalog.isOn(configuration, OPTION) && isAskedFor(configuration);
    }

    /** Whether only Pacemaker's two options stand behind the confirmation, perhaps pasted from a guide. */
    public static boolean isOnlyImplied(Configuration configuration) {
        return isAskedFor(configuration) && OptionCatalog.property(configuration, OPTION).equals(IMPLIED);
    }

    /** Whether it is asked for, and neither confirmed nor declined. */
    public static boolean isUndecided(Configuration configuration) {
        return isAskedFor(configuration) && OptionCatalog.property(configuration, OPTION).isEmpty();
    }
}
