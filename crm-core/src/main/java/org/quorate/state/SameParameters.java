package org.quorate.state;

import java.util.List;
import java.util.TreeMap;
import org.quorate.model.ResourceId;

/**
 * Declares two digests of a resource as equivalent. Its parameters are written differently but mean the same.
 */
public record SameParameters(ResourceId resource, String before, String after) {

    /** Replaces the old digests in the state, so that no running resource appears changed. */
    public static ClusterState taken(ClusterState state, List<SameParameters> same) {
        var after = state;
        for (var one : same) {
            var status = after.resource(one.resource());
            for (var node : status.nodes().keySet()) {
                var known = status.on(node);
                var operations = new TreeMap<>(known.operations());
                operations.replaceAll((_, record) -> one.in(record));
                status = status.with(node, known.withOperations(operations));
            }
            after = after.resources().containsKey(one.resource())
                    ? after.with(one.resource(), status)
                    : after;
        }
        return after;
    }

    private OpRecord in(OpRecord record) {
        var reloadable = record.reloadable();
        return record.with(renewed(record.digest()),
                new Reloadable(reloadable.parameters(), renewed(reloadable.others())));
    }

    private String renewed(String digest) {
        return digest.equals(before) ? after : digest;
    }
}
