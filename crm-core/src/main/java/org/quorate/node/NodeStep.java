package org.quorate.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.node.isolation.IsolationTimes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/** Collects the state and the effects while one step is computed. */
final class NodeStep {

    final Now now;
    LocalState state;
    /** Whether work was left to the next step. */
    boolean hasMoreToDo;
    private final List<NodeEffect> effects = new ArrayList<>();

    /** The state for which the holds were last computed; null if something else has changed them since. */
    private @Nullable LocalState refreshed;
    private @Nullable IsolationTimes times;

    NodeStep(LocalState state, Now now) {
        this.state = state;
        refreshed = state;
        this.now = now;
    }

    ClusterState cluster() {
        return state.cluster();
    }

    NodeName self() {
        return state.self().name();
    }

    Incarnation mine() {
        return state.mine();
    }

    boolean holdsLease() {
        return state.holdsLease(now);
    }

    NodeHolds holds() {
        return state.holds();
    }

    void hold(NodeHolds changed) {
        state = state.withHolds(changed);
    }

    /** The operations of this incarnation that have begun and not ended. */
    SortedMap<ActionId, Work.Run> begun() {
        return runs(state.actions().begun());
    }

    /** The operations among these actions of the present transition. */
    SortedMap<ActionId, Work.Run> runs(Collection<ActionId> ids) {
        var runs = new TreeMap<ActionId, Work.Run>();
        for (var id : ids) {
            cluster().progress().transition().action(id).ifPresent(action -> {
                if (action.work() instanceof Work.Run run) {
                    runs.put(id, run);
                }
            });
        }
        return runs;
    }

    /** The times of the newest configuration. */
    IsolationTimes times() {
        if (times == null) {
            times = new IsolationTimes(cluster().configuration());
        }
        return times;
    }

    void apply(ClusterState cluster) {
        state = state.withCluster(cluster);
        times = null;
    }

    /** Whether anything that the holds follow from has changed since the last call. */
    boolean takeChange() {
        boolean isSame = refreshed != null && refreshed.cluster().equals(state.cluster())
                && refreshed.actions().equals(state.actions()) && refreshed.phase().equals(state.phase());
        refreshed = state;
        return !isSame;
    }

    void noteChange() {
        refreshed = null;
    }

    void add(NodeEffect effect) {
        effects.add(effect);
    }

    void say(String line) {
        effects.add(new NodeEffect.Say(line));
    }

    /** Submits a command to the log, and keeps it until it has a final answer. */
    void submit(Command command) {
        var submit = numbered(command);
        state = state.withOutbox(state.outbox().with(submit));
        effects.add(submit);
    }

    /** Queues a command until an earlier one is finished. */
    void queue(Command command) {
        var submit = numbered(command);
        state = state.withOutbox(state.outbox().holding(submit));
    }

    private NodeEffect.Submit numbered(Command command) {
        var number = state.counters().submit() + 1;
        state = state.withCounters(new LocalState.Counters(number, state.counters().ticket()));
        return new NodeEffect.Submit(number, command);
    }

    /** Submits a command unless one of the same kind is pending. */
    void offer(Command command) {
        var offered = state.outbox().open().values().stream()
                .anyMatch(submit -> submit.command().getClass() == command.getClass());
        if (!offered) {
            submit(command);
        }
    }

    /** A number for a monitor or a question, unique within this daemon process. */
    long ticket() {
        var ticket = state.counters().ticket() + 1;
        state = state.withCounters(new LocalState.Counters(state.counters().submit(), ticket));
        return ticket;
    }

    List<NodeEffect> effects() {
        return effects;
    }
}
