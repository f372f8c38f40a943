package org.quorate.node;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Asked;
import org.quorate.state.ActionId;
import org.quorate.state.Frozen;

/**
 * The actions of this incarnation.
 *
 * @param begun started here and not ended
 * @param succeeded succeeded here, but not yet ended in the log
 * @param failed failed here, but not yet ended in the log
 * @param questions the open takeover questions, by the action that waits for them
 * @param cleared the answered takeover questions, by action
 * @param digests the definition digests of those begun actions that record one
 * @param started the resources that this node started or found running, with their parameters at that
 *     time; an entry stays until the log shows the resource stopped
 */
public record LocalActions(Set<ActionId> begun, Set<ActionId> succeeded, Set<ActionId> failed,
        SortedMap<ActionId, Asked> questions, SortedMap<ActionId, Asked> cleared,
        SortedMap<ActionId, String> digests,
        SortedMap<ResourceId, SortedMap<String, String>> started) {

    public static final LocalActions NONE = new LocalActions(Set.of(), Set.of(), Set.of(), new TreeMap<>(),
            new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public LocalActions {
        begun = Frozen.of(begun);
        succeeded = Frozen.of(succeeded);
        failed = Frozen.of(failed);
        questions = Frozen.of(questions);
        cleared = Frozen.of(cleared);
        digests = Frozen.of(digests);
        started = Frozen.of(started);
    }

    boolean hasSeen(ActionId id) {
        return begun.contains(id) || succeeded.contains(id) || failed.contains(id);
    }

    LocalActions begin(ActionId id, String digest) {
        return new LocalActions(with(begun, id), succeeded, failed, questions, withoutKey(cleared, id),
                digest.isEmpty() ? digests : withKey(digests, id, digest), started);
    }

    LocalActions end(ActionId id, boolean well) {
        return new LocalActions(without(begun, id), well ? with(succeeded, id) : succeeded,
                well ? failed : with(failed, id), questions, cleared, withoutKey(digests, id), started);
    }

    LocalActions ask(ActionId id, Asked question) {
        return new LocalActions(begun, succeeded, failed, withKey(questions, id, question),
                withoutKey(cleared, id), digests, started);
    }

    LocalActions clear(ActionId id) {
        var question = questions.get(id);
        return question == null
                ? this
                : new LocalActions(begun, succeeded, failed, withoutKey(questions, id),
                        withKey(cleared, id, question), digests, started);
    }

    /** Treats the action as not begun, so that it runs again when it is ready. */
    LocalActions forget(ActionId id) {
        return new LocalActions(without(begun, id), succeeded, failed, questions, cleared,
                withoutKey(digests, id), started);
    }

    LocalActions withdraw(ActionId id) {
        return new LocalActions(begun, succeeded, failed, withoutKey(questions, id), withoutKey(cleared, id),
                digests, started);
    }

    LocalActions startedWith(ResourceId resource, SortedMap<String, String> parameters) {
        var changed = new TreeMap<>(started);
        changed.put(resource, parameters);
        return new LocalActions(begun, succeeded, failed, questions, cleared, digests, changed);
    }

    LocalActions withoutStarted(Set<ResourceId> stopped) {
        if (stopped.isEmpty()) {
            return this;
        }
        var changed = new TreeMap<>(started);
        changed.keySet().removeAll(stopped);
        return new LocalActions(begun, succeeded, failed, questions, cleared, digests, changed);
    }

    /** Drops the results that are in the log or no longer matter. */
    LocalActions keeping(Predicate<ActionId> open) {
        return new LocalActions(begun, only(succeeded, open), only(failed, open), questions, cleared, digests,
                started);
    }

    private static Set<ActionId> only(Set<ActionId> ids, Predicate<ActionId> which) {
        if (ids.stream().allMatch(which)) {
            return ids;
        }
        var fewer = new TreeSet<>(ids);
        fewer.removeIf(which.negate());
        return fewer;
    }

    private static Set<ActionId> with(Set<ActionId> ids, ActionId id) {
        var changed = new TreeSet<>(ids);
        changed.add(id);
        return changed;
    }

    private static Set<ActionId> without(Set<ActionId> ids, ActionId id) {
        var changed = new TreeSet<>(ids);
        changed.remove(id);
        return changed;
    }

    private static <V> SortedMap<ActionId, V> withoutKey(SortedMap<ActionId, V> map, ActionId id) {
        var changed = new TreeMap<>(map);
        changed.remove(id);
        return changed;
    }

    private static <V> SortedMap<ActionId, V> withKey(SortedMap<ActionId, V> map, ActionId id, V value) {
        var changed = new TreeMap<>(map);
        changed.put(id, value);
        return changed;
    }
}
