package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.language.Printer;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;

/** The commands of {@code crm resource} that show where resources run, and why. */
final class ResourceQueries {

    private static final String NODE = "--node";

    private final Session session;
    private final PacemakerTools tools;

    ResourceQueries(Session session) {
        this.session = session;
        this.tools = new PacemakerTools(session);
    }

    private ResourceStates states() {
        return new ResourceStates(session.clusterStatus());
    }

    void status(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("resources", Json.list(states().within(arguments.texts()), JsonAt::value));
        } else if (!session.isOnFile()) {
            states().within(arguments.texts())
                    .forEach(each -> session.say(ResourceStates.id(each) + "\t" + description(each)));
        } else if (arguments.size() == 0) {
            session.say(tools.output("crm_resource", "-L"));
        } else {
            locate(arguments);
        }
    }

    private static String description(JsonAt resource) {
        if (resource.has("group")) {
            return "group of " + String.join(" ", resource.list("members", JsonAt::text));
        }
        return resource.has("clone")
                ? "clone of " + resource.text("member")
                : resource.text("agent", "no longer configured") + "\t" + state(resource);
    }

    private static String state(JsonAt resource) {
        var running = resource.list("running", place -> place);
        var words = new ArrayList<String>();
        words.add(running.isEmpty()
                ? "Stopped"
                : running.stream().map(place -> place.text("role") + " " + place.text("node"))
                        .collect(Collectors.joining(", ")));
        resource.maybe("pending").map(JsonAt::text).ifPresent(words::add);
        if (!resource.flag("managed", true)) {
            words.add("unmanaged");
        }
        if (resource.flag("maintenance", false)) {
            words.add("maintenance");
        }
        if (!resource.list("blocked", item -> item).isEmpty()) {
            words.add("blocked");
        }
        return String.join(", ", words);
    }

    void locate(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("resources",
                    Json.list(states().primitives(arguments.texts()),
                            each -> Json.object().put("resource", each.text("primitive"))
                                    .put("nodes", Json.texts(ResourceStates.nodes(each))).done()));
        } else if (session.isOnFile()) {
            var ids = arguments.size() > 0
                    ? arguments.texts()
                    : Workspace.read(session).configuration().primitives().stream()
                            .map(each -> each.id().value()).toList();
            ids.forEach(id -> session.say(tools.output("crm_resource", "-W", "-r", id)));
        } else {
            for (var resource : states().primitives(arguments.texts())) {
                var nodes = ResourceStates.nodes(resource);
                var name = "resource " + resource.text("primitive");
                var places = resource.list("running", place -> place);
                if (places.stream().anyMatch(place -> place.text("role").equals("Promoted"))) {
                    places.forEach(place -> session.say(name + " is running on: " + place.text("node")
                            + (place.text("role").equals("Promoted") ? " Promoted" : "")
                            + lastKnown(List.of(place))));
                } else {
                    session.say(name + (nodes.isEmpty()
                            ? " is NOT running"
                            : " is running on: " + String.join(" ", nodes) + lastKnown(places)));
                }
            }
        }
    }

    private static String lastKnown(List<JsonAt> places) {
        return places.stream().anyMatch(place -> place.flag("lastKnown", false))
                ? " (as last known; this node has no quorum)"
                : "";
    }

    void operations(Arguments arguments) {
        var configuration = Workspace.read(session).configuration();
        var wanted = arguments.maybe(0)
                .map(id -> configuration.primitivesOf(KnownNames.resource(configuration, id).id()).stream()
                        .map(ResourceId::value).toList());
        arguments.maybe(1).ifPresent(node -> KnownNames.node(session.get("/v1/status"), node));
        var operations = RecordedOperation.of(tools.nodeStates()).stream()
                .filter(each -> wanted.isEmpty() || wanted.get().contains(each.resource()))
                .filter(each -> arguments.maybe(1).orElse(each.node()).equals(each.node())).toList();
        if (arguments.wantsJson()) {
            session.say("operations", Json.list(operations, RecordedOperation::json));
        } else {
            operations.forEach(each -> session.say(each.lineWithTimes()));
        }
    }

    void scores(Arguments arguments) {
        if (session.isOnFile() && !arguments.wantsJson()) {
            session.say(tools.output("crm_simulate", "-Ls"));
            return;
        }
        var scores = new LinkedHashMap<String, Map<String, String>>();
        for (var resource : states().primitives(List.of()).stream().filter(each -> each.has("agent"))
                .toList()) {
            var byNode = new TreeMap<String, String>();
            session.get("/v1/why?resource=" + id(resource.text("primitive"))).list("nodes", node -> node)
                    .forEach(node -> byNode.put(node.text("node"), node.text("score")));
            scores.put(resource.text("primitive"), byNode);
        }
        if (arguments.wantsJson()) {
            var fields = Json.object();
            scores.forEach((resource, byNode) -> fields.put(resource, Json.texts(byNode)));
            session.say("scores", fields.done());
        } else {
            scores.forEach((resource, byNode) -> byNode.forEach(
                    (node, score) -> session.say(resource + " allocation score on " + node + ": " + score)));
        }
    }

    /** The constraints that name the resource, its containers or its members. */
    void constraints(Arguments arguments) {
        var configuration = Workspace.read(session).configuration();
        var top = configuration.topOf(KnownNames.resource(configuration, arguments.text(0)).id());
        var related = configuration.constraints().stream().filter(constraint -> constraint.resources()
                .stream().anyMatch(id -> configuration.topOf(id).equals(top))).toList();
        if (arguments.wantsJson()) {
            var json = JsonAt.root(ConfigurationJson.json(Configuration.EMPTY.withConstraints(related)));
            session.say("constraints", new Json.Arr(json.list("constraints", JsonAt::value)));
            return;
        }
        var ids = related.stream().map(constraint -> constraint.id().value()).collect(Collectors.toSet());
        new Printer(session.agents()).entries(configuration, Printer.Arrangement.SORTED).stream()
                .filter(entry -> ids.contains(entry.id()))
                .forEach(entry -> session.sayConfiguration(entry.text()));
    }

    void why(Arguments arguments) {
        var words = new ArrayList<>(arguments.texts());
        boolean isNamed = words.size() > 1 && words.remove(NODE);
        if (words.size() > 2 || (isNamed && words.size() < 2)) {
            throw Refusal.usage("why: expected <rsc> [[--node] <node>], got '"
                    + String.join(" ", arguments.texts()) + "'");
        }
        var query = "/v1/why?resource=" + id(words.getFirst())
                + (words.size() == 2 ? "&node=" + id(words.get(1)) : "");
        var reply = session.get(query);
        if (arguments.wantsJson()) {
            session.say(reply.value());
        } else {
            reply.list("says", JsonAt::text).forEach(session::say);
        }
    }

    /** Refuses a word that is not a valid id or node name. Valid ones need no escaping in a query. */
    private static String id(String word) {
        if (!ResourceId.isKnown(word) && !NodeName.isValid(word)) {
            throw Refusal.because("'" + word + "' is not the name of a resource or node");
        }
        return word;
    }
}
