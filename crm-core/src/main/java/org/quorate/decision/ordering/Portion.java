package org.quorate.decision.ordering;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.agent.Urgency;
import org.quorate.membership.NodeName;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;

/** Chooses the actions of a large plan that go into the next transition. The rest follow in later ones. */
public final class Portion {

    /**
     * The limit on new actions in one transition. This keeps a log entry below a megabyte, so urgent entries
     * do not wait behind it.
     */
    public static final int MOST_NEW = 2_000;

    /** The limit on background probes per node, with those in flight. Every transition repeats them. */
    public static final int MOST_BACKGROUND = 500;

    private final long transition;
    private final Set<ActionId> chosen = new HashSet<>();
    private final Map<NodeName, Integer> background = new HashMap<>();
    private int added;

    private Portion(long transition) {
        this.transition = transition;
    }

    /**
     * The actions in flight, and the most urgent new ones with their prerequisites.
     *
     * @param actions sorted by id; none is more urgent than its prerequisites
     */
    public static List<Action> of(List<Action> actions, long transition) {
        var portion = new Portion(transition);
        for (var urgency : Urgency.values()) {
            actions.stream().filter(action -> action.urgency() == urgency).forEach(portion::consider);
        }
        return actions.stream().filter(action -> portion.chosen.contains(action.id())).toList();
    }

    private void consider(Action action) {
        boolean isInExcess = action.urgency() == Urgency.BACKGROUND
                && background.merge(action.work().runsOn(), 1, Integer::sum) > MOST_BACKGROUND;
        if (action.id().transition() != transition) {
            chosen.add(action.id());
        } else if (!isInExcess && added < MOST_NEW && action.after().stream()
                .allMatch(first -> first.transition() != transition || chosen.contains(first))) {
            chosen.add(action.id());
            added++;
        }
    }
}
