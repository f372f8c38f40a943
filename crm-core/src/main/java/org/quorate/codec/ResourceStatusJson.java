package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.util.ArrayList;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Activity;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.Reloadable;
import org.quorate.state.Request;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ResourceStatus;

/**
 * Encodes the status of a resource. In a large cluster most resources are stopped on most nodes, so those
 * nodes are written as one list of names.
 */
final class ResourceStatusJson {

    private static final ResourceOnNode INACTIVE = ResourceOnNode.UNKNOWN
            .withActivity(new Activity.Inactive());

    private ResourceStatusJson() {}

    // ----- writing

    static Json.Obj json(ResourceStatus status) {
        var inactive = new ArrayList<NodeName>();
        var unknown = new ArrayList<NodeName>();
        var others = object();
        status.nodes().forEach((node, known) -> {
            if (known.equals(INACTIVE)) {
                inactive.add(node);
            } else if (known.equals(ResourceOnNode.UNKNOWN)) {
                unknown.add(node);
            } else {
                others.put(node.value(), json(known));
            }
        });
        return object().putUnlessEmpty("inactive", texts(inactive)).putUnlessEmpty("unknown", texts(unknown))
                .putUnlessEmpty("nodes", others.done())
                .putUnlessEmpty("owners", list(status.owners(), OwnerJson::json))
                .putUnlessEmpty("requests", list(status.requests(), ResourceStatusJson::json)).done();
    }

    private static Json json(ResourceOnNode known) {
        var operations = object();
        known.operations().forEach((key, result) -> operations.put(key, json(result)));
        var failures = object();
        known.failures().forEach((key, failed) -> failures.put(key,
                json(failed)));
        var sequences = object();
        known.sequences().forEach(sequences::put);
        return object().put("activity", json(known.activity())).putUnlessEmpty("ops", operations.done())
                .putUnlessEmpty("failures", failures.done()).putUnlessEmpty("sequences", sequences.done())
                .done();
    }

    private static Json json(Failures failed) {
        var fields = object().put("count", failed.count()).put("last", json(failed.last()));
        return (failed.inARow() == 0 ? fields : fields.put("inARow", failed.inARow())).done();
    }

    private static Json json(Activity activity) {
        return switch (activity) {
            case Activity.Unknown() -> Json.text("unknown");
            case Activity.Inactive() -> Json.text("inactive");
            case Activity.Active(var role) -> object().put("active", EnumWords.word(role)).done();
            case Activity.Failing(var role, var key) ->
                object().put("failing", EnumWords.word(role)).put("key", key).done();
            case Activity.StopFailed(var role) -> object().put("stopFailed", EnumWords.word(role)).done();
        };
    }

    static Json.Obj json(OpRecord result) {
        var reloadable = result.reloadable();
        return object().put("action", result.action().toString()).put("exit", result.exit())
                .put("status", EnumWords.word(result.status())).put("at", result.at().toString())
                .put("took", Values.nanos(result.took())).putUnlessEmpty("why", result.exitReason())
                .putUnlessEmpty("digest", result.digest())
                .putUnlessEmpty("reloadable", texts(reloadable.parameters()))
                .putUnlessEmpty("others", reloadable.others()).done();
    }

    private static Json json(Request request) {
        return switch (request) {
            case Request.Move(var to, var asked, var until) ->
                object().put("move", to.value()).put("asked", asked)
                        .put("until", until.toString()).done();
            case Request.Stay(var on, var asked) ->
                object().put("stay", on.value()).put("asked", asked).done();
            case Request.Lock(var to, var asked, var since) ->
                object().put("lock", to.value()).put("asked", asked).put("since", since.toString()).done();
            case Request.Restart(var asked) -> object().put("restart", asked).done();
        };
    }

    // ----- reading

    static ResourceStatus status(JsonAt in) {
        var nodes = new TreeMap<NodeName, ResourceOnNode>();
        in.list("inactive", Values::node).forEach(node -> nodes.put(node, INACTIVE));
        in.list("unknown", Values::node).forEach(node -> nodes.put(node, ResourceOnNode.UNKNOWN));
        in.maybe("nodes").ifPresent(found -> {
            for (var name : found.names()) {
                var at = found.field(name);
                if (!NodeName.isValid(name) || nodes.containsKey(new NodeName(name))) {
                    throw at.wrong("not a node name, or the node is listed before");
                }
                nodes.put(new NodeName(name), onNode(at));
            }
        });
        return new ResourceStatus(nodes, in.list("owners", OwnerJson::owner),
                in.list("requests", ResourceStatusJson::request));
    }

    private static ResourceOnNode onNode(JsonAt in) {
        var operations = new TreeMap<String, OpRecord>();
        in.maybe("ops").ifPresent(
                found -> found.names().forEach(key -> operations.put(key, opRecord(found.field(key)))));
        var failures = new TreeMap<String, Failures>();
        in.maybe("failures").ifPresent(
                found -> found.names().forEach(key -> failures.put(key, failures(found.field(key)))));
        var sequences = new TreeMap<String, Long>();
        in.maybe("sequences")
                .ifPresent(found -> found.names().forEach(key -> sequences.put(key, found.whole(key))));
        return new ResourceOnNode(activity(in.field("activity")), operations, failures, sequences);
    }

    private static Failures failures(JsonAt in) {
        return new Failures(in.count("count"), opRecord(in.field("last")),
                in.has("inARow") ? in.count("inARow") : 0);
    }

    private static Activity activity(JsonAt in) {
        if (in.value() instanceof Json.Text(var word)) {
            return switch (word) {
                case "unknown" -> new Activity.Unknown();
                case "inactive" -> new Activity.Inactive();
                default -> throw in.wrong("'" + word + "' is not an activity");
            };
        }
        if (in.has("active")) {
            return new Activity.Active(in.field("active").word(Role.class));
        }
        if (in.has("failing")) {
            return new Activity.Failing(in.field("failing").word(Role.class), in.text("key"));
        }
        return new Activity.StopFailed(in.field("stopFailed").word(Role.class));
    }

    static OpRecord opRecord(JsonAt in) {
        return new OpRecord(Values.actionId(in.field("action")), in.count("exit"),
                in.field("status").word(OpRecord.Status.class), in.field("at").instant(),
                Values.nanos(in, "took"),
                in.text("why", ""), in.text("digest", ""), reloadable(in));
    }

    private static Reloadable reloadable(JsonAt in) {
        return new Reloadable(new TreeSet<>(in.list("reloadable", JsonAt::text)), in.text("others", ""));
    }

    private static Request request(JsonAt in) {
        if (in.has("lock")) {
            return new Request.Lock(Values.node(in, "lock"), in.whole("asked"), in.field("since").instant());
        }
        if (in.has("stay")) {
            return new Request.Stay(Values.node(in, "stay"), in.whole("asked"));
        }
        return in.has("move")
                ? new Request.Move(Values.node(in, "move"), in.whole("asked"), in.field("until").instant())
                : new Request.Restart(in.whole("restart"));
    }
}
