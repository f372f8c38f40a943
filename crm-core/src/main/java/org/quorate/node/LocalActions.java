package org.quorate.node;

import static org.quorate.state.Frozen.shared;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Asked;
import org.quorate.state.work.ActionId;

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
        begun = shared(begun);
        succeeded = shared(succeeded);
        failed = shared(failed);
        questions = shared(questions);
        cleared = shared(cleared);
        digests = shared(digests);
        started = shared(started);
    }

    boolean hasSeen(ActionId id) {
        return begun.contains(id) || succeeded.contains(id) || failed.contains(id);
    }

    LocalActions begin(ActionId id, String digest) {
        return new LocalActions(shared(begun).plus(id), succeeded, failed, questions,
                shared(cleared).minus(id),
                digest.isEmpty() ? digests : shared(digests).plus(id, digest), started);
    }

    LocalActions end(ActionId id, boolean well) {
        return new LocalActions(shared(begun).minus(id), well ? shared(succeeded).plus(id) : succeeded,
                well ? failed : shared(failed).plus(id), questions, cleared, shared(digests).minus(id),
                started);
    }

    LocalActions ask(ActionId id, Asked question) {
        return new LocalActions(begun, succeeded, failed, shared(questions).plus(id, question),
                shared(cleared).minus(id), digests, started);
    }

    LocalActions clear(ActionId id) {
        var question = questions.get(id);
        return question == null
                ? this
                : new LocalActions(begun, succeeded, failed, shared(questions).minus(id),
                        shared(cleared).plus(id, question), digests, started);
    }

    /** Treats the action as not begun, so that it runs again when it is ready. */
    LocalActions forget(ActionId id) {
        return new LocalActions(shared(begun).minus(id), succeeded, failed, questions, cleared,
                shared(digests).minus(id), started);
    }

    LocalActions withdraw(ActionId id) {
        return new LocalActions(begun, succeeded, failed, shared(questions).minus(id),
                shared(cleared).minus(id),
                digests, started);
    }

    LocalActions startedWith(ResourceId resource, SortedMap<String, String> parameters) {
        return new LocalActions(begun, succeeded, failed, questions, cleared, digests,
                shared(started).plus(resource, parameters));
    }

    LocalActions withoutStarted(Set<ResourceId> stopped) {
        if (stopped.isEmpty()) {
            return this;
        }
        return new LocalActions(begun, succeeded, failed, questions, cleared, digests,
                shared(started).minusAll(stopped));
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
}
