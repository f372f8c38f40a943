package org.quorate.state;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The history of a resource on one node.
 *
 * @param operations the last result of each operation since the start, by key ({@code monitor_10000}); the
 *     node runs a recurring monitor as long as it is listed here
 * @param failures by operation key
 * @param sequences for each listed monitor that has reported a change, the number of the last one
 */
public record ResourceOnNode(Activity activity, SortedMap<String, OpRecord> operations,
        SortedMap<String, Failures> failures, SortedMap<String, Long> sequences) {

    public static final ResourceOnNode UNKNOWN = new ResourceOnNode(new Activity.Unknown(), new TreeMap<>(),
            new TreeMap<>(), new TreeMap<>());

    public ResourceOnNode {
        operations = Frozen.of(operations);
        failures = Frozen.of(failures);
        if (!operations.keySet().containsAll(sequences.keySet())) {
            sequences = new TreeMap<>(sequences);
            sequences.keySet().retainAll(operations.keySet());
        }
        sequences = Frozen.of(sequences);
    }

    public ResourceOnNode withSequence(String key, long sequence) {
        var changed = new TreeMap<>(sequences);
        changed.put(key, sequence);
        return new ResourceOnNode(activity, operations, failures, changed);
    }

    public ResourceOnNode withActivity(Activity changed) {
        return new ResourceOnNode(changed, operations, failures, sequences);
    }

    public ResourceOnNode withOperation(String key, OpRecord result) {
        var changed = new TreeMap<>(operations);
        changed.put(key, result);
        return new ResourceOnNode(activity, changed, failures, sequences);
    }

    public ResourceOnNode withoutOperation(String key) {
        var changed = new TreeMap<>(operations);
        changed.remove(key);
        return new ResourceOnNode(activity, changed, failures, sequences);
    }

    public ResourceOnNode withOperations(SortedMap<String, OpRecord> changed) {
        return new ResourceOnNode(activity, changed, failures, sequences);
    }

    public ResourceOnNode withFailures(SortedMap<String, Failures> changed) {
        return new ResourceOnNode(activity, operations, changed, sequences);
    }
}
