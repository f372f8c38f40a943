package org.quorate.crmsh.commands;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.display.StatusFailures;
import org.quorate.display.StatusSections;
import org.quorate.model.AgentName;
import org.quorate.model.FencingProof;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.ResourceLine;

/** {@code cluster health}: reports current problems, and risks to surviving the next failure. */
final class ClusterHealth {

    private static final Duration MACHINES_LIMIT = Duration.ofSeconds(30);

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
        var problems = StatusSections.troubles(status);
        var proofs = fenceProofs(status);
        var warnings = risks(status);
        var verified = session.api().ask("/v1/verify",
                Json.object().put("everywhere",
                        status.quorum().isQuorate() && status.touch().mayAskOthers()));
        verified.maybe("problems").map(ConfigurationJson::readProblems).orElse(List.of())
                .forEach(each -> problems.add(each.toString()));
        verified.maybe("warnings").map(ConfigurationJson::readProblems).orElse(List.of())
                .forEach(each -> warnings.add(each.toString()));
        // An older daemon lacks this call.
        var asked = session.api().tryGet("/v1/cluster/machines", MACHINES_LIMIT);
        if (asked instanceof CallResult.Done(var machines)) {
            ConfigurationJson.readProblems(machines.field("warnings"))
                    .forEach(each -> warnings.add(each.toString()));
        }
        if (arguments.wantsJson()) {
            session.say(Json.object().put("healthy", problems.isEmpty()).put("problems", Json.texts(problems))
                    .put("warnings", Json.texts(warnings)).put("fencing", Json.texts(proofs)).done());
        } else {
            problems.forEach(text -> session.say("problem: " + text));
            warnings.forEach(text -> session.say("warning: " + text));
            proofs.forEach(text -> session.say("note: " + text));
            session.say((problems.isEmpty() ? "healthy" : "NOT healthy")
                    + " (checked: quorum, nodes, links, resources, configuration"
                    + (asked instanceof CallResult.Done ? ", machines)" : "; NOT the machines)"));
        }
        if (!problems.isEmpty()) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }

    /** Only a fencing proves that a device works, and with some agents not even that. */
    private List<String> fenceProofs(ClusterStatus status) {
        var devices = status.primitives().stream()
                .filter(each -> each.agent().flatMap(AgentName::parse)
                        .filter(agent -> agent.standard().equals("stonith")
                                && FencingProof.doubt(agent).isEmpty())
                        .isPresent())
                .map(ResourceLine::id).toList();
        if (devices.isEmpty() || !(session.api().tryGet("/v1/history/fencings",
                MACHINES_LIMIT) instanceof CallResult.Done(var reply))) {
            return List.of();
        }
        return devices.stream().map(id -> "fence device " + id + ": "
                + reply.field("fencings").items().stream().filter(each -> each.text("device").equals(id))
                        .map(each -> "fenced " + each.text("target") + " at "
                                + TimeWords.local().text(each.field("at").instant()))
                        .reduce((one, other) -> one + ", and " + other)
                        .orElse("has not fenced a node, as far as this node's history goes; prove it: crm "
                                + "drill fence NODE"))
                .toList();
    }

    private static List<String> risks(ClusterStatus status) {
        var found = new ArrayList<>(status.remarks().unsafe());
        found.addAll(status.remarks().notes());
        if (status.votes() == status.quorum().majority() && !status.quorum().isPair()) {
            found.add("the loss of one more voter ends the quorum; start or add a node or an arbiter");
        }
        if (status.hasMixedVersions()) {
            found.add("the nodes run different versions: " + status.versions().entrySet().stream()
                    .map(node -> node.getKey() + " " + node.getValue()).collect(Collectors.joining(", "))
                    + "; finish the upgrade (docs/upgrade.md)");
        }
        if (!status.remarks().hasGraces()) {
            found.add(
                    "graces are off, so a short silence stops services; once every node is upgraded and you "
                            + "will not go back: crm cluster turn-on-graces");
        }
        if (status.remarks().isInMaintenance()) {
            found.add("the cluster is in maintenance and recovers nothing; end it: crm maintenance off");
        }
        var up = status.nodes().stream().filter(NodeLine::isUp).map(NodeLine::name).toList();
        for (var voter : status.quorum().voters()) {
            voter.hears().filter(_ -> up.contains(voter.node()))
                    .ifPresent(heard -> up.stream()
                            .filter(node -> !node.equals(voter.node()) && !heard.contains(node))
                            .forEach(node -> found.add(voter.node() + " does not hear " + node)));
        }
        for (var resource : status.resources()) {
            resource.troubles().failures()
                    .forEach(failure -> found.add(resource.id() + ": " + StatusFailures.failed(failure)));
        }
        return found;
    }
}
