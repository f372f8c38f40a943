package org.quorate.crmsh.commands.resource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.QueryReplies.Explained;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.PacemakerTools;
import org.quorate.crmsh.commands.session.RecordedOperation;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.display.StatusResources;
import org.quorate.language.Printer;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.status.ResourceLine;

/** The commands of {@code crm resource} that show where resources run, and why. */
public final class ResourceQueries {

    private static final String NODE = "--node";

    private final Session session;
    private final PacemakerTools tools;

    public ResourceQueries(Session session) {
        this.session = session;
        this.tools = new PacemakerTools(session);
    }

    private ResourceStates states() {
        return new ResourceStates(session.clusterStatus());
    }

    void status(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("resources", Json.mapped(states().within(arguments.texts())));
        } else if (!session.isOnFile()) {
            states().within(arguments.texts())
                    .forEach(each -> session.say(each.id() + "\t" + description(each)));
        } else if (arguments.size() == 0) {
            session.say(tools.output("crm_resource", "-L"));
        } else {
            locate(arguments);
        }
    }

    private static String description(ResourceLine resource) {
        if (resource.shape() instanceof ResourceLine.Group group) {
            return "group of " + String.join(" ", group.members());
        }
        return resource.shape() instanceof ResourceLine.Clone clone
                ? "clone of " + clone.member()
                : resource.agent().orElse("no longer configured") + "\t" + state(resource);
    }

    private static String state(ResourceLine resource) {
        var words = new ArrayList<String>();
        words.add(resource.running().isEmpty()
                ? "Stopped"
                : resource.running().stream()
                        .map(place -> place.role().word() + " " + place.node()
                                + StatusResources.remarks(place))
                        .collect(Collectors.joining(", ")));
        if (!resource.pending().isEmpty()) {
            words.add(resource.pending());
        }
        if (resource.isUnmanaged()) {
            words.add("unmanaged");
        }
        if (resource.isInMaintenance()) {
            words.add("maintenance");
        }
        if (!resource.troubles().blocked().isEmpty()) {
            words.add("blocked");
        }
        return String.join(", ", words);
    }

    void locate(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("resources",
                    Json.list(states().primitives(arguments.texts()),
                            each -> Json.object().put("resource", each.id())
                                    .put("nodes", Json.texts(each.nodes())).done()));
        } else if (session.isOnFile()) {
            var ids = arguments.size() > 0
                    ? arguments.texts()
                    : Workspace.read(session).configuration().primitives().stream()
                            .map(each -> each.id().value()).toList();
            ids.forEach(id -> session.say(tools.output("crm_resource", "-W", "-r", id)));
        } else {
            for (var resource : states().primitives(arguments.texts())) {
                var nodes = resource.nodes();
                var name = "resource " + resource.id();
                var places = resource.running();
                if (places.stream().anyMatch(place -> place.role() == Role.PROMOTED)) {
                    places.forEach(place -> session.say(name + " is running on: " + place.node()
                            + (place.role() == Role.PROMOTED ? " Promoted" : "")
                            + lastKnown(List.of(place))));
                } else {
                    session.say(name + (nodes.isEmpty()
                            ? " is NOT running"
                            : " is running on: " + String.join(" ", nodes) + lastKnown(places)));
                }
            }
        }
    }

    private static String lastKnown(List<ResourceLine.Place> places) {
        return places.stream().anyMatch(ResourceLine.Place::isLastKnown)
                ? " (as last known; this node has no quorum)"
                : "";
    }

    void operations(Arguments arguments) {
        var configuration = Workspace.read(session).configuration();
        var wanted = arguments.maybe(0)
                .map(id -> configuration.primitivesOf(KnownNames.resource(configuration, id).id()).stream()
                        .map(ResourceId::value).toList());
        arguments.maybe(1).ifPresent(node -> KnownNames.node(session.status(), node));
        var operations = RecordedOperation.of(tools.nodeStates()).stream()
                .filter(each -> wanted.isEmpty() || wanted.get().contains(each.resource()))
                .filter(each -> arguments.maybe(1).orElse(each.node()).equals(each.node())).toList();
        if (arguments.wantsJson()) {
            session.say("operations", Json.list(operations, RecordedOperation::json));
        } else {
            operations.forEach(each -> session.say(each.lineWithTimes()));
        }
    }

    public void scores(Arguments arguments) {
        if (session.isOnFile() && !arguments.wantsJson()) {
            session.say(tools.output("crm_simulate", "-Ls"));
            return;
        }
        var scores = new LinkedHashMap<String, Map<String, String>>();
        for (var resource : states().primitives(List.of()).stream().filter(each -> each.agent().isPresent())
                .toList()) {
            var byNode = new TreeMap<String, String>();
            session.get("/v1/why?resource=" + id(resource.id())).as(Explained.class).nodes()
                    .forEach(node -> byNode.put(node.node(), node.score()));
            scores.put(resource.id(), byNode);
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
            reply.as(Explained.class).says().forEach(session::say);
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
