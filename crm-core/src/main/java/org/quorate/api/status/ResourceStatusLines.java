package org.quorate.api.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.DecisionView;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Printable;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Refusals;
import org.quorate.state.Request;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.status.ResourceLine;
import org.quorate.status.ResourceLine.Asked;
import org.quorate.status.Troubles;

/**
 * Builds the resource section of the status: clones, groups, primitives, and removed resources that may
 * still run.
 */
final class ResourceStatusLines {

    private static final int NOT_RUNNING = 7;
    private static final String PROBE = "monitor_0";

    private final ClusterSnapshot snapshot;
    private final ClusterView control;
    private final Map<ResourceId, String> pending;
    private final boolean isAllInMaintenance;
    /** The members that can serve without a majority, as long as probes may be to come. */
    private final List<NodeName> stopgaps;

    ResourceStatusLines(ClusterSnapshot snapshot, ClusterView control) {
        this.snapshot = snapshot;
        this.control = control;
        pending = pending(snapshot);
        var state = snapshot.state();
        stopgaps = snapshot.alone().isEmpty() && !snapshot.isSettled() && Stopgaps.areWanted(state)
                ? Stopgaps.dataNodes(state).stream()
                        .filter(node -> Objects.requireNonNull(state.nodes().get(node)).isMember()).toList()
                : List.of();
        isAllInMaintenance = OptionCatalog.isOn(snapshot.state().configuration(), "maintenance-mode");
    }

    List<ResourceLine> all() {
        var lines = new ArrayList<ResourceLine>();
        var configuration = snapshot.state().configuration();
        for (var resource : configuration.resources()) {
            switch (resource) {
                case Resource.Primitive _,Resource.Derived _ -> configuration.primitivesOf(resource.id())
                        .forEach(
                                id -> configuration.primitive(id).map(this::primitive).ifPresent(lines::add));
                case Resource.Group group -> lines.add(line(group.id(),
                        new ResourceLine.Group(group.members().stream().map(ResourceId::value).toList())));
                case Resource.Clone clone ->
                    lines.add(line(clone.id(),
                            new ResourceLine.Clone(clone.member().value(), clone.isPromotable())));
                case Resource.Template _,Resource.Tag _,Resource.Bundle _ -> {
                    // Templates and tags are only definitions, and a live cluster has no bundles.
                }
            }
        }
        for (var id : snapshot.state().resources().keySet()) {
            if (configuration.resource(id).isEmpty() && configuration.primitive(id).isEmpty()
                    && (!snapshot.running(id).isEmpty() || snapshot.decision().resources().containsKey(id))) {
                lines.add(line(id, new ResourceLine.Orphan()));
            }
        }
        return lines;
    }

    private ResourceLine primitive(Resource.Primitive primitive) {
        var id = primitive.id();
        var meta = new EffectiveAttributes(snapshot.state().configuration(), snapshot.at()).meta(primitive);
        boolean maintenance = ClusterSnapshot.isTrue(meta.getOrDefault("maintenance", "false"))
                || isAllInMaintenance;
        return line(id, new ResourceLine.Primitive(primitive.agent().toString(),
                meta.getOrDefault("target-role", "Started"),
                ClusterSnapshot.isTrue(meta.getOrDefault("is-managed", "true")),
                maintenance));
    }

    private ResourceLine line(ResourceId id, ResourceLine.Shape shape) {
        var container = snapshot.state().configuration().containerOf(id).map(found -> found.id().value());
        var running = snapshot.running(id);
        return new ResourceLine(id.value(), shape, container.orElse(""), running, troubles(id, running),
                pending.getOrDefault(id, ""),
                snapshot.state().resource(id).requests().stream().map(ResourceStatusLines::request).toList());
    }

    private Troubles troubles(ResourceId id, List<ResourceLine.Place> running) {
        var failed = new ArrayList<Troubles.Failure>();
        var unknown = new ArrayList<String>();
        snapshot.state().resource(id).nodes().forEach((node, known) -> {
            failures(node, known, failed);
            if (known.activity() instanceof Activity.Unknown) {
                unknown.add(node.value());
            }
        });
        var status = snapshot.state().resource(id);
        Stream.concat(status.owners().stream().map(PossibleOwner::node), mayHaveServed(id)).distinct()
                .filter(node -> !status.nodes().containsKey(node))
                .forEach(node -> unknown.add(node.value()));
        var blocked = snapshot.decision().resources().getOrDefault(id, DecisionView.Judgement.NONE).blocked();
        var warned = snapshot.warnings(id, running);
        if (blocked.isEmpty() && warned.isEmpty()) {
            return new Troubles(List.of(), failed, unknown, List.of(), List.of());
        }
        var warnings = warned.stream()
                .map(warning -> new Troubles.Warning(warning.node().value(), Printable.line(warning.why())));
        var consents = blocked.stream()
                .filter(reason -> reason.kind() == Reason.Kind.DATA_LOSS
                        && reason.facts().containsKey("attribute"))
                .map(loss -> new Troubles.Consent(control.words(loss), loss.facts().getOrDefault("node", ""),
                        loss.facts().getOrDefault("attribute", ""), loss.facts().getOrDefault("value", "")));
        return new Troubles(warnings.toList(), failed, unknown, blocked.stream().map(control::words).toList(),
                consents.toList());
    }

    /** The members that may have started the resource without a majority. The log has no grant of that. */
    private Stream<NodeName> mayHaveServed(ResourceId id) {
        return stopgaps.stream().filter(_ -> Stopgaps.isAtLeastOne(snapshot.state().configuration(), id));
    }

    private static void failures(NodeName node, ResourceOnNode known, List<Troubles.Failure> failed) {
        var keys = new TreeSet<>(known.failures().keySet());
        known.operations().forEach((key, result) -> {
            if (hasFailed(key, result, known.activity()) && Refusals.ofProbe(known).isEmpty()) {
                keys.add(key);
            }
        });
        boolean blocks = known.activity() instanceof Activity.StopFailed;
        for (var key : keys) {
            var counted = Optional.ofNullable(known.failures().get(key));
            var last = counted.map(Failures::last).or(() -> Optional.ofNullable(known.operations().get(key)))
                    .map(result -> new Troubles.Last(result.exit(), result.status(),
                            Printable.line(result.exitReason()), result.at()));
            failed.add(new Troubles.Failure(node.value(), key, last, counted.map(Failures::count).orElse(0),
                    blocks));
        }
    }

    /** A resource that was found paused has failed only if its node does not get it back. */
    private static boolean hasFailed(String key, OpRecord result, Activity activity) {
        if (result.status() == OpRecord.Status.PAUSED) {
            return activity instanceof Activity.Failing;
        }
        boolean isNoFailure = result.status() == OpRecord.Status.DONE
                && (result.exit() == 0 || result.exit() == 8
                        || (key.equals(PROBE) && result.exit() == NOT_RUNNING));
        return !isNoFailure;
    }

    /** Describes the first pending action of each primitive. */
    private static Map<ResourceId, String> pending(ClusterSnapshot snapshot) {
        var pending = new HashMap<ResourceId, String>();
        for (var action : snapshot.open()) {
            if (action.work() instanceof Work.Run run && !run.isRecurring()
                    && !pending.containsKey(run.resource())
                    && action.after().stream().allMatch(snapshot.state().progress()::hasSucceeded)) {
                var node = snapshot.state().nodes().get(run.node());
                pending.put(run.resource(),
                        ActionWords.ongoing(run, node == null ? Map.of() : node.attributes()));
            }
        }
        return pending;
    }

    private static Asked request(Request request) {
        return switch (request) {
            case Request.Move(var to, _, var until) ->
                new Asked(Asked.Kind.MOVE, to.value(), Optional.of(until));
            case Request.Stay(var on, _) -> new Asked(Asked.Kind.STAY, on.value(), Optional.empty());
            case Request.Lock(var to, _, _) -> new Asked(Asked.Kind.LOCK, to.value(), Optional.empty());
            case Request.Restart _ -> new Asked(Asked.Kind.RESTART, "", Optional.empty());
        };
    }
}
