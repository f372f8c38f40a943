package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import org.quorate.codec.ClusterReplies.QuorumForced;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;

/** {@code crm cluster force-quorum}: makes this node the only voter of a cluster whose majority is gone. */
record ForceQuorumCommand(Session session) {

    private static final String PATH = "/v1/cluster/force-quorum";
    private static final Duration LIMIT = Duration.ofSeconds(45);

    /** A script names the cluster as an argument. {@code --force} does not answer for it. */
    void run(Arguments arguments) {
        session.api().ask(PATH, Json.object()).as(QuorumForced.class).says()
                .forEach(line -> session.screen().errorLine("warning: " + line));
        var name = arguments.size() > 0
                ? arguments.text(0)
                : session.screen().ask("To go on, type the cluster's name (crm status shows it): ")
                        .map(String::strip).filter(typed -> !typed.isEmpty())
                        .orElseThrow(() -> Refusal.because("nothing was done; to go on without being asked: "
                                + "crm cluster force-quorum CLUSTER-NAME"));
        var reply = session.api().postWithin(PATH, Json.object().put("cluster", name), LIMIT);
        session.say("this node is the only voter now");
        reply.as(QuorumForced.class).says().forEach(session::say);
    }
}
