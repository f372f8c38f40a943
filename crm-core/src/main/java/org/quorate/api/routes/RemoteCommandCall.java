package org.quorate.api.routes;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.RemoteOutput;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.NodeName;
import org.quorate.state.ownership.Owners;

/** Has another node's daemon run a command of its shell. */
record RemoteCommandCall(ClusterControl control) {

    /** A daemon that has just joined takes remote commands a moment later. */
    private static final Duration CONTACT = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofMillis(200);

    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "node", "words", "wait");
        var node = ClusterSnapshot.of(control).knownNode(body.text("node"));
        var words = body.list("words", JsonAt::text);
        var limit = Call.wait(body, "wait", Duration.ofMinutes(1));
        requireContact(call, node);
        Audit.record(control, call, node + " is asked for: crm " + String.join(" ", words));
        return Reply.ok(reply(call, node, Json.object().put("words", Json.texts(words)).done().bytes(), limit)
                .map(bytes -> JsonAt.root(Json.read(bytes)).as(RemoteOutput.class))
                .orElse(RemoteOutput.NONE));
    }

    /** Tells a remote command that never arrived from one that has ended its daemon. */
    private void requireContact(Call call, NodeName node) throws InterruptedException {
        long end = System.nanoTime() + CONTACT.toNanos();
        while (mayAnswer(node) && System.nanoTime() - end < 0) {
            if (reply(call, node, new byte[0], CONTACT).isPresent()) {
                return;
            }
            Thread.sleep(AGAIN);
        }
        throw new CallRefusal(Reply.UNAVAILABLE, "node " + node,
                "its daemon is not reached");
    }

    private boolean mayAnswer(NodeName node) {
        var heard = control.view().heard().heard().get(node);
        return heard != null
                && heard.compareTo(Owners.timings(control.state().configuration()).failureDetection()) <= 0;
    }

    private Optional<byte[]> reply(Call call, NodeName node, byte[] command, Duration limit)
            throws InterruptedException {
        var reply = control.give(node, command);
        try {
            var ended = new CountDownLatch(1);
            var _ = reply.whenComplete((_, _) -> ended.countDown());
            call.await(part -> ended.await(part.toNanos(), TimeUnit.NANOSECONDS), limit);
            return reply.state() == Future.State.SUCCESS ? Optional.of(reply.resultNow()) : Optional.empty();
        } finally {
            reply.cancel(false);
        }
    }
}
