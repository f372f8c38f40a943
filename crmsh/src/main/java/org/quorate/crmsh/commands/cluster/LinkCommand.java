package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.quorate.codec.ClusterReplies.LinksChanged;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.membership.Link;

/** {@code cluster link}: adds or removes a network, and restarts one daemon after the other for that. */
record LinkCommand(Session session) {

    /** A link is tested 2 s after a daemon's start, and has failed after 5 s more. */
    private static final Duration PROOF = Duration.ofSeconds(15);

    ShellCommand command() {
        return ShellCommand.of("link", "add <node>=<address> ...|remove <address>",
                ShellCommand.Arity.atLeast(2),
                this::run);
    }

    private void run(Arguments arguments) {
        var request = request(arguments);
        if (session.isAtPrompt()
                && !session.confirms("Each daemon restarts while its resources run on. Go on?")) {
            throw Refusal.because("nothing was done");
        }
        var said = session.api().post("/v1/cluster/links", request).as(LinksChanged.class);
        if (said.needsRestart()) {
            new ClusterServices(session, ClusterLevel.RESTART_LIMIT).restart(List.of());
        }
        awaitProof(said.links());
    }

    private static Json.Fields request(Arguments arguments) {
        if (arguments.choice(0, "add", "remove").equals("remove")) {
            if (arguments.size() > 2) {
                throw Refusal.usage("link remove: name the link by one address that a node has on it");
            }
            return Json.object().put("remove", arguments.text(1));
        }
        var hosts = new TreeMap<String, String>();
        for (var word : arguments.from(1)) {
            var parts = word.split("=", 2);
            if (parts.length < 2 || hosts.put(parts[0], parts[1]) != null) {
                throw Refusal.usage("link add: expected NODE=ADDRESS once for each node, got '" + word + "'");
            }
        }
        return Json.object().put("add", Json.texts(hosts));
    }

    private void awaitProof(int links) {
        long deadline = System.nanoTime() + PROOF.toNanos();
        var status = session.clusterStatus();
        while (status.touch().links().stream()
                .filter(link -> link.isHeard() && link.log() == Link.Passage.PASSES)
                .count() != (long) links * (status.quorum().voters().size() - 1)) {
            if (System.nanoTime() - deadline >= 0) {
                throw Refusal
                        .because("the links are changed, but not all of them work; see: crm cluster status");
            }
            status = session.nextStatus(status);
        }
        session.say(links == 1
                ? "the cluster has one link"
                : "the cluster has " + links + " links, and all work");
    }
}
