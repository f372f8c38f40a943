package org.quorate.crmsh.commands.hosts;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.codec.ClusterReplies.RemoteOutput;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.ApiCalls;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.model.text.Durations;
import org.quorate.status.ClusterStatus;

/**
 * Runs commands of {@code crm} on nodes: through their daemons where they answer, and otherwise through ssh.
 */
public record RemoteShell(Session session, Hosts hosts, Duration limit) {

    /** For a command that changes nothing. */
    public Hosts.Finished ask(String node, String... words) {
        return give(node, words).flatMap(reply -> finished(node, reply))
                .orElseGet(() -> hosts.run(node, hosts.crm(words)));
    }

    /**
     * For a command that ends the node's daemon, so that no reply comes if it succeeds.
     *
     * @param outcome what to print, as soon as this node's status shows that the command is done
     */
    public Hosts.Finished end(String node, Function<ClusterStatus, Optional<String>> outcome,
            String... words) {
        long deadline = System.nanoTime() + limit.toNanos();
        return give(node, words)
                .map(reply -> finished(node, reply).orElseGet(() -> await(node, outcome, deadline)))
                .orElseGet(() -> hosts.run(node, hosts.crm(words)));
    }

    /** Empty if the node has not got the command. */
    private Optional<RemoteOutput> give(String node, String... words) {
        if (node.equals(hosts.self())) {
            return Optional.empty();
        }
        var wait = limit.compareTo(ApiCalls.LONGEST_WAIT) < 0 ? limit : ApiCalls.LONGEST_WAIT;
        // A call that breaks on a kept connection would be repeated.
        session.api().close();
        var reply = session.api().tryPost("/v1/cluster/errand", Json.object().put("node", node)
                .put("words", Json.texts(List.of(words))).put("wait", Durations.text(wait)), wait);
        return reply instanceof CallResult.Unreachable || reply instanceof CallResult.Refused
                ? Optional.empty()
                : Optional.of(session.api().accept(reply).as(RemoteOutput.class));
    }

    private Hosts.Finished await(String node, Function<ClusterStatus, Optional<String>> outcome,
            long deadline) {
        var status = session.clusterStatus();
        while (outcome.apply(status).isEmpty() && System.nanoTime() - deadline < 0) {
            status = session.nextStatus(status);
        }
        return outcome.apply(status).map(text -> finished(node, 0, text, ""))
                .orElseGet(() -> finished(node, 1,
                        "",
                        "not done after " + Durations.text(limit) + "; see crm status, and the log there"));
    }

    private static Optional<Hosts.Finished> finished(String node, RemoteOutput reply) {
        return reply.exit()
                .map(exit -> finished(node, exit, reply.out().orElse(""), reply.error().orElse("").strip()));
    }

    private static Hosts.Finished finished(String node, int exit, String out, String error) {
        return new Hosts.Finished(node, exit, out.getBytes(StandardCharsets.UTF_8), error);
    }
}
