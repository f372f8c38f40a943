package org.quorate.api;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.codec.Json;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.EnumWords;
import org.quorate.model.OptionCatalog;
import org.quorate.model.Printable;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.Reason;
import org.quorate.state.Refusals;
import org.quorate.state.Request;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.Work;

/**
 * Builds the resource section of the status: clones, groups, primitives, and removed resources that still
 * run.
 */
final class ResourceStatusLines {

    private static final int NOT_RUNNING = 7;
    private static final String PROBE = "monitor_0";

    private final ClusterSnapshot snapshot;
    private final ClusterView control;
    private final Map<ResourceId, String> pending;

    ResourceStatusLines(ClusterSnapshot snapshot, ClusterView control) {
        this.snapshot = snapshot;
        this.control = control;
        pending = pending(snapshot);
    }

    Json all() {
        var lines = new ArrayList<Json>();
        var configuration = snapshot.state().configuration();
        for (var resource : configuration.resources()) {
            switch (resource) {
                case Resource.Primitive _,Resource.Derived _ -> configuration.primitivesOf(resource.id())
                        .forEach(
                                id -> configuration.primitive(id).map(this::primitive).ifPresent(lines::add));
                case Resource.Group group ->
                    lines.add(fact(object().put("group", group.id().value())
                            .put("members", texts(group.members())).putUnlessEmpty("in", container(group)),
                            group.id()).done());
                case Resource.Clone clone -> lines.add(fact(object().put("clone", clone.id().value())
                        .put("member", clone.member().value()).put("promotable", clone.isPromotable()),
                        clone.id()).done());
                case Resource.Template _,Resource.Tag _,Resource.Bundle _ -> {
                    // Templates and tags are only definitions, and a live cluster has no bundles.
                }
            }
        }
        for (var id : snapshot.state().resources().keySet()) {
            if (configuration.resource(id).isEmpty() && configuration.primitive(id).isEmpty()
                    && !snapshot.running(id).isEmpty()) {
                lines.add(fact(object().put("primitive", id.value()).put("orphan", true), id).done());
            }
        }
        return new Json.Arr(lines);
    }

    private Json primitive(Resource.Primitive primitive) {
        var id = primitive.id();
        boolean maintenance = snapshot.isOn(id, "maintenance", "false")
                || OptionCatalog.isOn(snapshot.state().configuration(), "maintenance-mode");
        var fields = object().put("primitive", id.value()).put("agent", primitive.agent().toString())
                .putUnlessEmpty("in", container(primitive))
                .put("targetRole", snapshot.meta(id, "target-role", "Started"))
                .put("managed", snapshot.isOn(id, "is-managed", "true")).put("maintenance", maintenance);
        return fact(fields, id).done();
    }

    /** The resource's group or clone; empty if it has none. */
    private String container(Resource member) {
        return snapshot.state().configuration().containerOf(member.id()).map(found -> found.id().value())
                .orElse("");
    }

    /** Adds the known state of the resource to the fields. */
    private Json.Fields fact(Json.Fields fields, ResourceId id) {
        var status = snapshot.state().resource(id);
        var failed = new ArrayList<Json>();
        var unknown = new ArrayList<NodeName>();
        status.nodes().forEach((node, known) -> {
            failures(node, known, failed);
            if (known.activity() instanceof Activity.Unknown) {
                unknown.add(node);
            }
        });
        var judged = snapshot.decision().resources().getOrDefault(id, DecisionView.Judgement.NONE);
        return fields.putUnlessEmpty("running", list(snapshot.running(id), this::running))
                .putUnlessEmpty("warnings",
                        list(snapshot.warnings(id), warning -> object().put("node", warning.node().value())
                                .put("why", Printable.line(warning.why())).done()))
                .putUnlessEmpty("failed", new Json.Arr(failed))
                .putUnlessEmpty("pending", pending.getOrDefault(id, ""))
                .putUnlessEmpty("unknownOn", texts(unknown))
                .putUnlessEmpty("blocked", list(judged.blocked(), reason -> Json.text(control.words(reason))))
                .putUnlessEmpty("consent", list(judged.blocked().stream()
                        .filter(reason -> reason.kind() == Reason.Kind.DATA_LOSS
                                && reason.facts().containsKey("attribute"))
                        .toList(), this::consent))
                .putUnlessEmpty("requests", list(status.requests(), ResourceStatusLines::request));
    }

    /** The node attribute by which an operator agrees to a loss of data. */
    private Json consent(Reason loss) {
        var fields = object().put("to", control.words(loss));
        List.of("node", "attribute", "value")
                .forEach(name -> fields.put(name, loss.facts().getOrDefault(name, "")));
        return fields.done();
    }

    private Json running(ClusterSnapshot.Running running) {
        var fields = object().putAll((Json.Obj) ClusterSnapshot.runningJson(running));
        since(running.known()).ifPresent(record -> fields.put("since", record.at().toString()));
        return fields.putUnlessEmpty("lastKnown", Json.of(snapshot.isLastKnown(running.node()))).done();
    }

    private static Optional<OpRecord> since(ResourceOnNode known) {
        var operations = known.operations();
        return Optional.ofNullable(operations.get("promote_0"))
                .or(() -> Optional.ofNullable(operations.get("start_0")))
                .or(() -> Optional.ofNullable(operations.get(PROBE)));
    }

    private static void failures(NodeName node, ResourceOnNode known, List<Json> failed) {
        var keys = new TreeSet<>(known.failures().keySet());
        known.operations().forEach((key, result) -> {
            if (hasFailed(key, result) && Refusals.ofProbe(known).isEmpty()) {
                keys.add(key);
            }
        });
        boolean blocks = known.activity() instanceof Activity.StopFailed;
        for (var key : keys) {
            var counted = Optional.ofNullable(known.failures().get(key));
            var fields = object().put("node", node.value()).put("operation", key);
            counted.map(Failures::last).or(() -> Optional.ofNullable(known.operations().get(key)))
                    .ifPresent(record -> fields.put("exit", record.exit())
                            .put("status", EnumWords.word(record.status()))
                            .put("why", Printable.line(record.exitReason()))
                            .put("at", record.at().toString()));
            failed.add(
                    fields.put("count", counted.map(Failures::count).orElse(0)).put("blocks", blocks).done());
        }
    }

    private static boolean hasFailed(String key, OpRecord result) {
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
                pending.put(run.resource(), ActionWords.ongoing(run));
            }
        }
        return pending;
    }

    private static Json request(Request request) {
        return switch (request) {
            case Request.Move(var to, _, var until) ->
                object().put("move", to.value()).put("until", until.toString()).done();
            case Request.Stay(var on, _) -> object().put("stay", on.value()).done();
            case Request.Lock(var to, _, _) -> object().put("lock", to.value()).done();
            case Request.Restart _ -> object().put("restart", true).done();
        };
    }
}
