package org.quorate.rules;

import java.time.Duration;
import java.util.Optional;
import org.quorate.model.Configuration;
import org.quorate.model.Score;
import org.quorate.model.options.QuorumLoss;
import org.quorate.model.text.Durations;

/** The cluster options that control placement and recovery, with Pacemaker's names, aliases and defaults. */
public record ClusterOptions(Membership membership, Fencing fencing, StartFailure startFailure,
        Removed removed) {

    /** Where resources may run by default, and whether anything is managed at all. */
    public record Membership(boolean symmetric, boolean maintenance, boolean stopAll) {}

    /**
     * The fencing options.
     *
     * @param keepsWithoutQuorum whether a takeover from a node without quorum always needs fencing
     * @param timeout how long one attempt may take
     * @param maxAttempts the number of failed attempts on one target after which fencing pauses
     */
    public record Fencing(boolean enabled, Duration timeout, int maxAttempts, boolean keepsWithoutQuorum) {}

    /** Whether one failed start bans a resource from a node. */
    public enum StartFailure {
        FATAL, COUNTED
    }

    /** The handling of resources and recurring actions that were removed from the configuration. */
    public record Removed(boolean stopResources, boolean cancelActions) {}

    public static ClusterOptions of(Configuration configuration) {
        var read = new Reader(configuration);
        return new ClusterOptions(
                new Membership(read.flag("symmetric-cluster", true), read.flag("maintenance-mode", false),
                        read.flag("stop-all-resources", false)),
                new Fencing(read.flag("fencing-enabled", "stonith-enabled", true),
                        read.duration("fencing-timeout", "stonith-timeout", Duration.ofSeconds(60)),
                        read.count("fencing-max-attempts", "stonith-max-attempts", 10),
                        QuorumLoss.of(configuration).needsFencing()),
                read.flag("start-failure-is-fatal", true) ? StartFailure.FATAL : StartFailure.COUNTED,
                new Removed(read.flag("stop-removed-resources", "stop-orphan-resources", true),
                        read.flag("cancel-removed-actions", "stop-orphan-actions", true)));
    }

    /** Option {@code node-action-limit}: how many agents run on a node at once; 0 lets the node decide. */
    public static int nodeActionLimit(Configuration configuration) {
        return new Reader(configuration).count("node-action-limit", "node-action-limit", 0);
    }

    /** Option {@code batch-limit}: how many actions run in the cluster at once; 0 for any number. */
    public static int batchLimit(Configuration configuration) {
        return new Reader(configuration).count("batch-limit", "batch-limit", 0);
    }

    /** Option {@code migration-limit}: how many live migrations a node is part of at once; 0 for any. */
    public static int migrationLimit(Configuration configuration) {
        return new Reader(configuration).count("migration-limit", "migration-limit", 0);
    }

    /** Option {@code load-threshold}, in percent of a node's cores; 0 where it is not set. */
    public static int loadThreshold(Configuration configuration) {
        return configuration.property("load-threshold").flatMap(Score::parseLeading).map(Score::value)
                .orElse(0);
    }

    private record Reader(Configuration configuration) {

        Optional<String> word(String name, String alias) {
            return configuration.property(name).or(() -> configuration.property(alias));
        }

        boolean flag(String name, boolean byDefault) {
            return flag(name, name, byDefault);
        }

        boolean flag(String name, String alias, boolean byDefault) {
            return word(name, alias).map(BooleanWords::isTrue).orElse(byDefault);
        }

        Duration duration(String name, String alias, Duration byDefault) {
            return word(name, alias).flatMap(Durations::parse).filter(d -> !d.isZero()).orElse(byDefault);
        }

        int count(String name, String alias, int byDefault) {
            return word(name, alias).flatMap(Score::parse)
                    .map(Score::value).filter(n -> n > 0).orElse(byDefault);
        }
    }
}
