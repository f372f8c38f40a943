package org.quorate.node;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.state.Command;
import org.quorate.state.Frozen;

/**
 * This node's pending commands for the log.
 *
 * @param open the unfinished commands, by number
 * @param held those that wait for an earlier one and are not submitted yet
 * @param retryAt when to retry each unanswered command
 * @param tries how often each was submitted without an answer
 */
public record Outbox(SortedMap<Long, NodeEffect.Submit> open, Set<Long> held, Map<Long, Long> retryAt,
        Map<Long, Integer> tries) {

    public static final Outbox EMPTY = new Outbox(new TreeMap<>(), Set.of(), Map.of(), Map.of());

    public Outbox {
        open = Frozen.shared(open);
        held = Frozen.shared(held);
        retryAt = Collections.unmodifiableMap(new TreeMap<>(retryAt));
        tries = Collections.unmodifiableMap(new TreeMap<>(tries));
    }

    Outbox with(NodeEffect.Submit submit) {
        return new Outbox(Frozen.shared(open).plus(submit.number(), submit), held, retryAt, tries);
    }

    /** Adds a command that is held until {@link #released}. */
    Outbox holding(NodeEffect.Submit submit) {
        return new Outbox(with(submit).open, Frozen.shared(held).plus(submit.number()), retryAt, tries);
    }

    Outbox released(long number) {
        return new Outbox(open, withoutHeld(number), retryAt, tries);
    }

    Outbox without(long number) {
        var changed = Frozen.shared(open).minus(number);
        var fewer = new TreeMap<>(tries);
        fewer.remove(number);
        return new Outbox(changed, withoutHeld(number), withoutRetry(number), fewer);
    }

    Outbox retry(long number, long at) {
        if (!open.containsKey(number)) {
            return this;
        }
        var changed = new TreeMap<>(retryAt);
        changed.put(number, at);
        var more = new TreeMap<>(tries);
        more.merge(number, 1, Integer::sum);
        return new Outbox(open, held, changed, more);
    }

    /** Clears the command's retry time. Only {@link #retry} sets a new one. */
    Outbox retried(long number) {
        return new Outbox(open, held, withoutRetry(number), tries);
    }

    /** How many submitted commands with results are unfinished. */
    long resultsOffered() {
        return open.values().stream().filter(submit -> !held.contains(submit.number()))
                .filter(submit -> submit.command() instanceof Command.ActionResult
                        || submit.command() instanceof Command.ActionResults)
                .count();
    }

    int triesOf(long number) {
        return tries.getOrDefault(number, 0);
    }

    private Set<Long> withoutHeld(long number) {
        return Frozen.shared(held).minus(number);
    }

    private Map<Long, Long> withoutRetry(long number) {
        var changed = new TreeMap<>(retryAt);
        changed.remove(number);
        return changed;
    }
}
