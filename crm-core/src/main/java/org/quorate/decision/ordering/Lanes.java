package org.quorate.decision.ordering;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.rules.ClusterOptions;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/**
 * Applies {@code batch-limit} and {@code migration-limit}. There is one lane per action that may run at once,
 * and each action waits for the previous one in its lane. Fencing, probes, monitors and notifications use no
 * lane, because a start may depend on them without an edge in the transition.
 */
public final class Lanes {

    private final int most;
    /** The last action of each lane, the oldest first. */
    private final List<ActionId> lasts = new ArrayList<>();

    private Lanes(int most) {
        this.most = most;
    }

    /**
     * Adds the prerequisites that keep the actions within the configured limits.
     *
     * @param actions in topological order
     * @param transition the id of the new transition; actions in flight get no new prerequisite
     */
    public static List<Action> limited(List<Action> actions, long transition, Configuration configuration) {
        var cluster = new Lanes(ClusterOptions.batchLimit(configuration));
        int migrations = ClusterOptions.migrationLimit(configuration);
        if (cluster.most == 0 && migrations == 0) {
            return actions;
        }
        var nodes = new HashMap<String, Lanes>();
        var limited = new ArrayList<Action>();
        for (var action : actions) {
            var after = new TreeSet<>(action.after());
            if (action.work() instanceof Work.Run run && run.task() != Work.Task.MONITOR
                    && run.task() != Work.Task.NOTIFY) {
                after.addAll(cluster.enter(action, transition));
                ends(run).forEach(node -> after.addAll(
                        nodes.computeIfAbsent(node, _ -> new Lanes(migrations)).enter(action, transition)));
            }
            limited.add(new Action(action.id(), action.work(), List.copyOf(after), action.reason()));
        }
        return limited;
    }

    /** A migration counts on both of its nodes. */
    private static List<String> ends(Work.Run run) {
        return run.isMigration()
                ? Stream.of(Work.Run.SOURCE, Work.Run.TARGET).map(end -> run.told().getOrDefault(end, ""))
                        .toList()
                : List.of();
    }

    /** Puts the action into a lane, and returns its extra prerequisites. */
    private List<ActionId> enter(Action action, long transition) {
        if (most == 0) {
            return List.of();
        }
        lasts.stream().filter(action.after()::contains).findFirst().ifPresent(lasts::remove);
        var before = new ArrayList<ActionId>();
        while (action.id().transition() == transition && lasts.size() >= most) {
            // An action in flight may be slow, so prefer a lane that ends with a new action.
            var last = lasts.stream().filter(id -> id.transition() == transition).findFirst()
                    .orElse(lasts.getFirst());
            lasts.remove(last);
            before.add(last);
        }
        lasts.add(action.id());
        return List.copyOf(before);
    }
}
