package org.quorate.crmsh.commands.session;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.QueryReplies.WaitEnd;
import org.quorate.codec.QueryReplies.Waited;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.model.text.Durations;

/** Sends a session's API calls to the cluster or a shadow CIB, with timeouts and idempotency keys. */
public final class ApiCalls implements AutoCloseable {

    /** The longest that the daemon lets one call wait. */
    public static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    /** The timeout of calls that do not wait for the cluster to act. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);
    /** Added to the timeout of a waiting call, to allow for delays in the network and the daemon. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final DaemonPlace place;
    private final Api cluster;
    /** The cluster, or the shadow CIB that is in use. */
    private Api client;
    private int calls;

    ApiCalls(DaemonPlace place, Api cluster) {
        this.place = place;
        this.cluster = cluster;
        this.client = cluster;
    }

    void useFile(Path file) {
        client = Api.onFile(file);
    }

    void useCluster() {
        client = cluster;
    }

    /** Runs a query against the cluster, even while a shadow CIB is in use. */
    public <T> T onCluster(Supplier<T> question) {
        var before = client;
        client = cluster;
        try {
            return question.get();
        } finally {
            client = before;
        }
    }

    /** Runs commands against another view of the cluster, such as its past. */
    public void through(UnaryOperator<Api> view, Runnable work) {
        var before = client;
        client = view.apply(cluster);
        try {
            work.run();
        } finally {
            client = before;
        }
    }

    JsonAt get(String pathAndQuery) {
        return accept(client.get(pathAndQuery, ANSWER_LIMIT));
    }

    /** A call that waits up to a limit for something to happen. */
    public JsonAt getWithin(String pathAndQuery, Duration limit) {
        return accept(client.get(pathAndQuery, limit.plus(MARGIN)));
    }

    /** Returns the raw reply, for callers that interpret refusals themselves. */
    public CallResult tryGet(String pathAndQuery, Duration limit) {
        return client.get(pathAndQuery, limit);
    }

    /** Like {@link #getWithin}, but returns the raw reply. */
    public CallResult tryGetWithin(String pathAndQuery, Duration limit) {
        return client.get(pathAndQuery, limit.plus(MARGIN));
    }

    public CallResult tryPost(String path, Json.Fields fields, Duration limit) {
        return client.post(path, keyed(fields), limit.plus(MARGIN));
    }

    /** Sends a POST request that changes nothing. */
    public JsonAt ask(String path, Json.Fields fields) {
        return accept(tryAsk(path, fields));
    }

    /** Like {@link #ask}, but returns the raw reply. Interrupting the wait aborts the command. */
    public CallResult tryAsk(String path, Json.Fields fields) {
        return tryAsk(path, fields, ANSWER_LIMIT);
    }

    public CallResult tryAsk(String path, Json.Fields fields, Duration limit) {
        var reply = client.post(path, fields.done(), limit);
        if (reply instanceof CallResult.Interrupted) {
            throw Refusal.because("cancelled; nothing changed");
        }
        return reply;
    }

    public JsonAt post(String path, Json.Fields fields) {
        return accept(client.post(path, keyed(fields), ANSWER_LIMIT));
    }

    public JsonAt postWithin(String path, Json.Fields fields, Duration limit) {
        return accept(
                client.post(path, keyed(fields.put("wait", Durations.text(limit))), limit.plus(MARGIN)));
    }

    /** Adds a unique idempotency key, so that a repeated request takes effect only once. */
    private Json keyed(Json.Fields fields) {
        calls++;
        return fields.put("key", "crm-" + ProcessHandle.current().pid() + "-"
                + Long.toString(System.currentTimeMillis(), 36) + "-" + Long.toString(System.nanoTime(), 36)
                + "-" + calls).put("client", "crm").done();
    }

    /** Waits until a condition holds. Refuses on timeout. */
    public void waitUntil(String what, Duration limit) {
        Waited reply;
        var left = limit;
        do {
            var wait = left.compareTo(LONGEST_WAIT) < 0 ? left : LONGEST_WAIT;
            reply = getWithin("/v1/wait?until=" + what + "&limit=" + Durations.text(wait), wait)
                    .as(Waited.class);
            left = left.minus(wait);
        } while (left.isPositive() && reply.ended() != WaitEnd.HOLDS);
        if (reply.ended() != WaitEnd.HOLDS) {
            var says = reply.says();
            throw Refusal.because("not done after " + Durations.text(limit)
                    + (says.isEmpty() ? "" : ": " + String.join("; ", says)));
        }
    }

    /** Returns the body of a successful reply; otherwise throws a refusal. */
    public JsonAt accept(CallResult reply) {
        return new Replies(place).body(reply);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
