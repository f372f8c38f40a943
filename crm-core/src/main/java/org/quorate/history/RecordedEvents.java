package org.quorate.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voter;

/**
 * The events that the history keeps for a log entry: those of the {@link EntryEvents}, and when each resource
 * stopped or began to serve. A resource serves while it is active on some node. A promotable one must be
 * promoted. A fence device or a check serves no client.
 */
public final class RecordedEvents {

    /** How many actions of one transition get an event. */
    private static final int MOST_ACTIONS = 20_000;

    private static final Set<String> CHECKS = Set.of("Check", "ping", "pingd", "ethmonitor", "MysqlPosition");

    private final AppliedEntry entry;
    private final List<HistoryEvent> events = new ArrayList<>();

    private RecordedEvents(AppliedEntry entry) {
        this.entry = entry;
    }

    public static List<HistoryEvent> of(AppliedEntry entry) {
        var recorded = new RecordedEvents(entry);
        EntryEvents.of(entry, MOST_ACTIONS).forEach(recorded::add);
        return recorded.events;
    }

    private void add(HistoryEvent event) {
        if (event.kind() == Kind.CONFIGURATION) {
            committed(event);
            return;
        }
        if (entry.command() instanceof Command.NodeJoined joined && isStillMember(joined.node())) {
            rejoined(event, joined.node());
        }
        if (event.kind() == Kind.NODE_LOST) {
            add(event, entry.before().resources().keySet());
        } else if (event.fact(Fact.EXIT).isEmpty() || event.resource().isEmpty()) {
            events.add(event);
        } else {
            events.add(event);
            operated(event, new ResourceId(event.resource()));
        }
    }

    private void rejoined(HistoryEvent join, NodeName node) {
        var others = entry.before().voters().all().stream().map(Voter::name)
                .filter(name -> !name.equals(node)).toList();
        if (others.size() == 1 && entry.notes().alone().isPresent()) {
            witnessed(join, others.getFirst(), entry.notes().alone().get());
        } else {
            add(HistoryEvent.of(join.index(), join.at(), Kind.NODE_LOST, "node " + node
                    + " was away without leaving: its daemon ended, or it lost contact").on(node),
                    entry.before().resources().keySet());
        }
    }

    /**
     * The node joins again only because it has served without its peer. So the peer is the one that was lost.
     */
    private void witnessed(HistoryEvent join, NodeName peer, TimeAlone alone) {
        events.add(HistoryEvent
                .of(join.index(), join.at(), Kind.NODE_LOST,
                        "node " + peer + " was not heard by " + join.node())
                .on(peer).about(alone.served().keySet().stream().map(ResourceId::value).toList())
                .with(Fact.SINCE, alone.since().toString()));
        alone.served().forEach((id, since) -> {
            if (since.isAfter(alone.since())) {
                note(join.dated(alone.since()), Kind.DOWN, id, "does not serve");
                note(join.dated(since), Kind.UP, id, "serves");
            }
        });
    }

    private void add(HistoryEvent loss, Collection<ResourceId> resources) {
        events.add(loss);
        resources.stream().filter(id -> serves(entry.before(), id) && !serves(entry.after(), id))
                .forEach(id -> note(loss, Kind.DOWN, id, "does not serve"));
    }

    private boolean isStillMember(NodeName node) {
        var status = entry.before().nodes().get(node);
        return status != null && status.presence() == NodeStatus.Presence.MEMBER;
    }

    private void committed(HistoryEvent event) {
        var before = entry.before().configuration();
        var after = entry.after().configuration();
        events.add(event.about(ChangedObjects.between(before, after))
                .with(Fact.VERSION, Long.toString(entry.after().cib().version())));
        before.instances().stream().map(Resource::id).filter(id -> after.primitive(id).isEmpty())
                .forEach(id -> note(event, Kind.DELETED, id, "is deleted"));
    }

    private void operated(HistoryEvent event, ResourceId id) {
        var operation = event.fact(Fact.OPERATION);
        boolean served = serves(entry.before(), id);
        boolean serves = serves(entry.after(), id);
        boolean ends = operation.equals("stop") || operation.equals("demote");
        boolean begins = operation.equals("start") || operation.equals("promote");
        // One entry can hold both the stop and the start of a restart. The resource then serves before and
        // after it.
        boolean isSingle = entry.after().configuration().cloneOf(id).isEmpty();
        if (serves && !ends && (!served || (begins && isSingle)) && event.kind() != Kind.ROUTINE) {
            note(event, Kind.UP, id, "serves");
        } else if (!serves && (served || (begins && event.kind() == Kind.FAILURE))) {
            note(event, Kind.DOWN, id, "does not serve");
        } else if (served && ends && isSingle && isActiveOn(id, event.node())) {
            note(event, Kind.DOWN, id, "does not serve");
        }
    }

    private boolean isActiveOn(ResourceId id, String node) {
        return entry.after().resource(id).on(new NodeName(node)).activity() instanceof Activity.Active;
    }

    private static boolean serves(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream().anyMatch(
                known -> known.activity() instanceof Activity.Active(var role) && role != Role.UNPROMOTED);
    }

    private void note(HistoryEvent cause, Kind kind, ResourceId id, String text) {
        if (entry.before().definition(id).filter(one -> one.isFenceDevice()
                || CHECKS.contains(one.agent().type())).isPresent()) {
            return;
        }
        // An outage begins when the stop begins, and includes the duration of a failed start.
        var at = kind == Kind.DOWN && !cause.fact(Fact.OPERATION).equals("monitor")
                ? cause.at().minus(Durations.parse(cause.fact(Fact.TOOK)).orElse(Duration.ZERO))
                : cause.at();
        events.add(new HistoryEvent(cause.index(), at, kind, cause.node(), entry.family(id),
                cause.transition(), id + " " + text, Map.of()));
    }
}
