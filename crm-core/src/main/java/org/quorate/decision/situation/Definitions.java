package org.quorate.decision.situation;

import java.util.Set;
import java.util.TreeSet;
import org.quorate.state.Reloadable;
import org.quorate.state.Request;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

/** Checks whether operations on a node ran with an outdated definition. */
public final class Definitions {

    private static final String START = "start_0";

    private Definitions() {}

    /**
     * Whether the start is outdated. False for a resource that a probe found running, or that is starting.
     */
    public static boolean isStartStale(Situation situation, ResourceView resource, NodeView node) {
        var observed = resource.history().on(node.name());
        var start = observed.map(o -> o.known().operations().get(START));
        return start.isPresent() && !start.get().digest().isEmpty()
                && observed.get().inFlight().stream().noneMatch(Definitions::isStartOrStop)
                && !start.get().digest().equals(digest(situation, resource, node, START));
    }

    /** The current digest of a start or a recurring monitor. */
    static String digest(Situation situation, ResourceView resource, NodeView node, String key) {
        return key.equals(START)
                ? DefinitionDigests.ofParameters(situation.attributes(), resource.primitive(), node.facts())
                : DefinitionDigests.ofMonitor(situation.attributes(), resource.primitive(), node.facts(),
                        key);
    }

    /** Whether a recurring monitor is outdated. */
    public static boolean isMonitorStale(Situation situation, ResourceView resource, NodeView node,
            String key) {
        var record = resource.history().on(node.name()).map(o -> o.known().operations().get(key));
        return record.isPresent() && !record.get().digest().isEmpty()
                && !record.get().digest().equals(digest(situation, resource, node, key));
    }

    /**
     * The keys of the outdated operations on a node. A pending restart request also makes the start outdated.
     */
    public static Set<String> stale(Situation situation, ResourceView resource, NodeView node) {
        var observed = resource.history().on(node.name());
        var stale = new TreeSet<String>();
        if (node.isMember() && observed.isPresent()) {
            if (isStartStale(situation, resource, node) || isRestartAsked(resource, observed.get())) {
                stale.add(START);
            }
            observed.get().monitors().stream().filter(key -> isMonitorStale(situation, resource, node, key))
                    .forEach(stale::add);
        }
        return stale;
    }

    /** Whether the agent can reload all changes since the start. */
    public static boolean isReloadable(Situation situation, ResourceView resource, NodeView node) {
        var observed = resource.history().on(node.name());
        if (observed.isEmpty() || isRestartAsked(resource, observed.get())) {
            return false;
        }
        var start = observed.get().known().operations().get(START);
        var reloadable = start == null ? Reloadable.NOTHING : start.reloadable();
        return !reloadable.parameters().isEmpty()
                && reloadable.others()
                        .equals(DefinitionDigests.ofOthers(situation.attributes(), resource.primitive(),
                                node.facts(), reloadable.parameters()));
    }

    /** A restart request is pending until the resource has started in a later transition. */
    private static boolean isRestartAsked(ResourceView resource, Observed observed) {
        return observed.isActive() && resource.requests().stream()
                .anyMatch(request -> request instanceof Request.Restart(var asked)
                        && lastStart(observed) <= asked);
    }

    /** The transition of the latest start; -1 if a probe found the resource running. */
    private static long lastStart(Observed observed) {
        var inFlight = observed.inFlight().stream()
                .filter(action -> action.work() instanceof Work.Run run && run.isStart())
                .mapToLong(action -> action.id().transition()).max();
        if (inFlight.isPresent()) {
            return inFlight.getAsLong();
        }
        var record = observed.known().operations().get(START);
        return record == null ? -1 : record.action().transition();
    }

    private static boolean isStartOrStop(Action action) {
        return action.work() instanceof Work.Run run
                && (run.isStart() || run.task() == Work.Task.STOP);
    }
}
