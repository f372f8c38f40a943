package org.quorate.state;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;

/** The adopted transition and the results of its actions. An action without an entry has no result yet. */
public record Progress(Transition transition, SortedMap<ActionId, Ending> endings) {

    public static final Progress NONE = new Progress(Transition.NONE, new TreeMap<>());

    public Progress {
        endings = Frozen.shared(endings);
    }

    public Optional<Ending> ending(ActionId id) {
        return Optional.ofNullable(endings.get(id));
    }

    public boolean hasEnded(Action action) {
        return endings.containsKey(action.id());
    }

    public boolean hasSucceeded(ActionId id) {
        return endings.get(id) == Ending.SUCCEEDED;
    }

    public Progress with(ActionId id, Ending ending) {
        return new Progress(transition, Frozen.shared(endings).plus(id, ending));
    }

    /** How an action ended. Actions of a lost incarnation are ABANDONED. */
    public enum Ending {
        SUCCEEDED, FAILED, ABANDONED
    }
}
