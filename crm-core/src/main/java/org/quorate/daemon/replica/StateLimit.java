package org.quorate.daemon.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.codec.StateCodec;
import org.quorate.model.Problem;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.apply.Apply;

/**
 * Limits the snapshot size to what the daemon's heap is sized for (bin/quorated). The oldest changes in the
 * state are dropped first, and a command that would still exceed the limit is refused. Call {@link #within}
 * from one thread, in the order of the log.
 */
final class StateLimit {

    /** The limit of the whole state. */
    static final long BYTES = 64L << 20;
    /** The limit of the changes in the state: sixteen of the largest size, or a hundred usual ones. */
    static final long HISTORY_BYTES = 16L << 20;

    private final long bytes;
    private final long historyBytes;
    private final Map<Long, Integer> sizes = new HashMap<>();
    private long version = -1;

    StateLimit() {
        this(BYTES, HISTORY_BYTES);
    }

    StateLimit(long bytes, long historyBytes) {
        this.bytes = bytes;
        this.historyBytes = historyBytes;
    }

    /**
     * Drops the oldest changes that exceed the limit, but never the newest. The result is the same on every
     * node.
     */
    ClusterState within(ClusterState state) {
        var cib = state.cib();
        if (cib.version() == version) {
            return state;
        }
        version = cib.version();
        int from = cib.history().size();
        long total = 0;
        while (from > 0 && (total == 0 || total + size(cib.history().get(from - 1)) <= historyBytes)) {
            from--;
            total += size(cib.history().get(from));
        }
        var fits = cib.history().subList(from, cib.history().size());
        sizes.keySet().removeIf(each -> fits.isEmpty() || each < fits.getFirst().version());
        return from == 0
                ? state
                : state.withCib(
                        new VersionedConfiguration(cib.version(), cib.current(), fits, cib.removed(),
                                cib.access()));
    }

    private int size(ConfigurationChange change) {
        return sizes.computeIfAbsent(change.version(), _ -> StateCodec.size(change));
    }

    /**
     * Refuses a command that would make the state exceed its size limit.
     *
     * @param atMost an upper bound on the state's size; a state far below the limit is not measured
     */
    Optional<Problem> refusal(ClusterState state, Command command, long atMost) {
        boolean adds = command instanceof Command.EditConfiguration
                || command instanceof Command.SetAttributes;
        if (!adds || atMost <= bytes) {
            return Optional.empty();
        }
        long after = size(new StateLimit(bytes, historyBytes)
                .within(Apply.apply(state, state.position().index() + 1, command).state()));
        return after <= bytes || after <= size(state)
                ? Optional.empty()
                : Optional.of(new Problem("configuration", "the cluster state would take "
                        + mebibytes(after) + " and is limited to " + mebibytes(bytes)
                        + ": delete what is not needed first"));
    }

    private static String mebibytes(long bytes) {
        return String.format(java.util.Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }

    private static long size(ClusterState state) {
        var out = new Parts.Out(_ -> {});
        StateCodec.write(StateCodec.Snapshot.of(state), out);
        return out.bytes();
    }
}
