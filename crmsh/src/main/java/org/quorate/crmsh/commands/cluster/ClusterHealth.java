package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.codec.HistoryReplies.PastFencings;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.display.StatusFailures;
import org.quorate.model.AgentName;
import org.quorate.model.FencingProof;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.EnumWords;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.Outlook;
import org.quorate.status.ResourceLine;

/** {@code cluster health}: reports current problems, and risks to surviving the next failure. */
final class ClusterHealth {

    /** For all calls together. With the shell's start, the command answers within 10 s. */
    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final Duration SHORTEST_CALL = Duration.ofMillis(200);

    private final Session session;
    private final long deadline = System.nanoTime() + LIMIT.toNanos();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();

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
        session.requireCluster();
        var status = session.api().accept(session.api().tryGet("/v1/status", timeLeft()))
                .as(ClusterStatus.class);
        var outlook = StatusCommand.outlook(session, timeLeft());
        if (outlook.equals(Outlook.LATE)) {
            unchecked.add("failovers");
        }
        var verdict = Assessment.of(status, outlook);
        problems.addAll(verdict.faults());
        warnings.addAll(risks(status));
        take("machines", session.api().tryGet("/v1/cluster/machines", timeLeft()));
        var verified = session.api().tryAsk("/v1/verify",
                Json.object().put("everywhere", status.quorum().isQuorate() && status.touch().mayAskOthers()),
                timeLeft());
        if (!(verified instanceof CallResult.Broken)) {
            session.api().accept(verified);
        }
        take("configuration", verified);
        report(verdict, fenceProofs(status), arguments);
        if (!problems.isEmpty()) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }

    private Duration timeLeft() {
        return Duration.ofNanos(Math.max(deadline - System.nanoTime(), SHORTEST_CALL.toNanos()));
    }

    private void take(String subject, CallResult reply) {
        if (reply instanceof CallResult.Done(var found)) {
            var verified = found.as(Verified.class);
            verified.problems().forEach(each -> problems.add(each.toString()));
            verified.warnings().forEach(each -> warnings.add(each.toString()));
        } else {
            unchecked.add(subject);
        }
    }

    private void report(Assessment verdict, List<String> proofs, Arguments arguments) {
        if (unchecked.contains("configuration")) {
            warnings.add("the configuration was not checked in time; type: crm configure verify");
        }
        if (arguments.wantsJson()) {
            session.say(Json.object().put("healthy", problems.isEmpty() && isComplete())
                    .put("problems", Json.texts(problems))
                    .put("warnings", Json.texts(warnings)).put("fencing", Json.texts(proofs))
                    .put("level", EnumWords.word(verdict.level()))
                    .putUnlessEmpty("unchecked", Json.texts(unchecked)).done());
            return;
        }
        problems.forEach(text -> session.say("problem: " + text));
        warnings.forEach(text -> session.say("warning: " + text));
        proofs.forEach(text -> session.say("note: " + text));
        var checked = Stream.of("quorum", "nodes", "links", "resources", "configuration", "machines")
                .filter(subject -> !unchecked.contains(subject)).collect(Collectors.joining(", "));
        session.say(lastWord(verdict) + " (checked: " + checked
                + (unchecked.isEmpty() ? "" : "; NOT the " + String.join(" or the ", unchecked)) + ")");
    }

    private String lastWord(Assessment verdict) {
        if (!problems.isEmpty()) {
            return "NOT healthy";
        }
        if (verdict.level() != Assessment.Level.OK) {
            return "degraded: " + verdict.summary();
        }
        return isComplete() ? "healthy" : "no problem found";
    }

    /** Whether every check has ended that can find a problem. */
    private boolean isComplete() {
        return !unchecked.contains("configuration") && !unchecked.contains("failovers");
    }

    /** Only a fencing proves that a device works, and with some agents not even that. */
    private List<String> fenceProofs(ClusterStatus status) {
        var devices = status.primitives().stream()
                .filter(each -> each.agent().flatMap(AgentName::parse)
                        .filter(agent -> agent.standard().equals("stonith")
                                && (FencingProof.doubt(agent).isEmpty() || agent.equals(WitnessAgents.OWN)))
                        .isPresent())
                .map(ResourceLine::id).toList();
        if (devices.isEmpty() || !(session.api().tryGet("/v1/history/fencings",
                timeLeft()) instanceof CallResult.Done(var reply))) {
            return List.of();
        }
        var fencings = reply.as(PastFencings.class).fencings();
        return devices.stream().map(id -> "fence device " + id + ": "
                + fencings.stream().filter(each -> each.device().equals(id))
                        .map(each -> "fenced " + each.target() + " at "
                                + TimeWords.local().text(each.at()))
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
                    + "; finish the upgrade (docs/operate/upgrade.md)");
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
            if (resource.agent().flatMap(AgentName::parse).filter(WitnessAgents::include).isPresent()) {
                resource.troubles().warnings().forEach(
                        warning -> found.add("the witness on " + warning.node() + ": " + warning.why()));
            }
            resource.troubles().failures()
                    .forEach(failure -> found.add(resource.id() + ": " + StatusFailures.failed(failure)));
        }
        return found;
    }
}
