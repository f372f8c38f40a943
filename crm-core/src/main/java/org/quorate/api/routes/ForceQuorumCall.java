package org.quorate.api.routes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.PairNotes;
import org.quorate.codec.ClusterReplies.QuorumForced;
import org.quorate.pair.ForcedQuorum;
import org.quorate.state.Warrant;

/**
 * The call that makes this node the only voter. Without the cluster's name it only says what that would do.
 */
record ForceQuorumCall(ClusterControl control) {

    /** Closing the replica may take 30 s. */
    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final Duration QUORUM_LIMIT = Duration.ofSeconds(10);

    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "cluster", "wait");
        var limit = Call.wait(body, "wait", LIMIT);
        var name = control.state().configuration().property("cluster-name").orElse(control.view().cluster());
        var forced = allowed(control.forcedQuorum());
        if (!body.has("cluster")) {
            return Reply.ok(new QuorumForced(false, forced.consequences()));
        }
        if (!body.text("cluster").equals(name)) {
            throw new CallRefusal(Reply.INVALID, "cluster",
                    "this cluster is called '" + name + "'; nothing was done");
        }
        try {
            forced = allowed(
                    control.forceQuorum(call.caller().user()).toCompletableFuture().get(limit.toMillis(),
                            TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException e) {
            throw new CallRefusal(Reply.UNSURE, "", "the log has not opened within " + limit.toSeconds()
                    + " s; see crm status, and check this node's disk");
        }
        new Watch(control).until(() -> control.view().quorum().isQuorate(), QUORUM_LIMIT);
        return Reply.ok(new QuorumForced(true, waysBack(forced)));
    }

    private static ForcedQuorum allowed(ForcedQuorum forced) {
        forced.refusal().ifPresent(why -> {
            throw new CallRefusal(Reply.CONFLICT, "", why);
        });
        return forced;
    }

    private static List<String> waysBack(ForcedQuorum forced) {
        return forced.others().stream().map(other -> forced.warrant() == Warrant.FORCED
                ? PairNotes.wayBack(other.name(), other.number() + 1)
                : other.name() + " returns by itself when its daemon starts").toList();
    }
}
