package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;

/** {@code cluster health}: reports current problems, and risks to surviving the next failure. */
final class ClusterHealth {

    private final Session session;

    ClusterHealth(Session session) {
        this.session = session;
    }

    void run(Arguments arguments) {
        var topic = arguments.without("-f").without("--fix");
        if (topic.size() < arguments.size()) {
            throw Refusal.because("health changes nothing; run it without --fix and follow its advice");
        }
        if (topic.size() > 0 && !topic.choice(0, "sbd", "hawk2", "sles16").equals("sbd")) {
            throw Refusal
                    .because("Quorate needs no check for " + topic.text(0) + "; use: crm cluster health");
        }
        if (topic.size() > 0) {
            new SbdLevel(session).status(arguments);
            return;
        }
        var status = session.clusterStatus();
        var problems = troubles(status);
        var warnings = risks(status);
        var verified = session.api().ask("/v1/verify",
                Json.object().put("everywhere", status.field("quorum").flag("quorate", false)));
        verified.maybe("problems").map(ConfigurationJson::readProblems).orElse(List.of())
                .forEach(each -> problems.add(each.toString()));
        verified.maybe("warnings").map(ConfigurationJson::readProblems).orElse(List.of())
                .forEach(each -> warnings.add(each.toString()));
        if (arguments.wantsJson()) {
            session.say(Json.object().put("healthy", problems.isEmpty()).put("problems", Json.texts(problems))
                    .put("warnings", Json.texts(warnings)).done());
        } else {
            problems.forEach(text -> session.say("problem: " + text));
            warnings.forEach(text -> session.say("warning: " + text));
            session.say((problems.isEmpty() ? "healthy" : "NOT healthy")
                    + " (checked: quorum, nodes, links, resources, configuration)");
        }
        if (!problems.isEmpty()) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }

    /** Counts the voters that are members and that this node can hear. */
    static long votes(JsonAt status) {
        return status.list("nodes", node -> node).stream().filter(ClusterHealth::isUp).count();
    }

    private static boolean isUp(JsonAt node) {
        return StatusView.isMember(node) && !node.flag("silent", false);
    }

    /** Lists the cluster's current problems. */
    static List<String> troubles(JsonAt status) {
        var found = new ArrayList<String>();
        if (!status.field("quorum").flag("quorate", false)) {
            found.add("no quorum");
        }
        var voters = new ArrayList<>(status.field("quorum").list("voters", voter -> voter.text("node")));
        voters.addAll(status.field("quorum").list("awaited", voter -> voter.text("node")));
        status.list("nodes", node -> node).stream()
                .filter(node -> !isUp(node) && voters.contains(node.text("node")))
                .forEach(node -> found.add("node " + node.text("node") + " is offline"));
        for (var resource : new ResourceStates(status).primitives(List.of())) {
            if (!NewFailures.isSound(resource)) {
                var id = resource.text("primitive");
                found.add(id + " is failed or stopped (see: crm resource why " + id + ")");
            }
        }
        return found;
    }

    private static List<String> risks(JsonAt status) {
        var found = new ArrayList<>(status.list("unsafe", JsonAt::text));
        found.addAll(status.list("notes", JsonAt::text));
        var voters = status.field("quorum").list("voters", voter -> voter);
        if (votes(status) == voters.size() / 2 + 1 && !status.field("quorum").flag("pair", false)) {
            found.add("the loss of one more voter ends the quorum; start or add a node or an arbiter");
        }
        if (!status.flag("graces", true)) {
            found.add(
                    "graces are off, so a short silence stops services; once every node is upgraded and you "
                            + "will not go back: crm cluster turn-on-graces");
        }
        if (status.flag("maintenance", false)) {
            found.add("the cluster is in maintenance and recovers nothing; end it: crm maintenance off");
        }
        var up = status.list("nodes", node -> node).stream().filter(ClusterHealth::isUp)
                .map(node -> node.text("node")).toList();
        for (var voter : voters.stream().filter(each -> each.has("hears") && up.contains(each.text("node")))
                .toList()) {
            up.stream()
                    .filter(node -> !node.equals(voter.text("node"))
                            && !voter.list("hears", JsonAt::text).contains(node))
                    .forEach(node -> found.add(voter.text("node") + " does not hear " + node));
        }
        for (var resource : status.list("resources", each -> each)) {
            resource.list("failed", StatusFailures::failed)
                    .forEach(text -> found.add(ResourceStates.id(resource) + ": " + text));
        }
        return found;
    }
}
