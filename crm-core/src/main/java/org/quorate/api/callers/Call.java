package org.quorate.api.callers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.NodeName;
import org.quorate.model.Limits;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Suggestion;
import org.quorate.state.ConfigurationChange.Origin;

/** A request from an authorised caller. */
public record Call(Caller caller, HttpRequest request) {

    /** The longest that a call may wait. */
    public static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private static final int LONGEST_KEY = 128;

    /** A wait looks this often whether its caller is still there. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Something to wait for. */
    @FunctionalInterface
    public interface Awaited {

        boolean comesWithin(Duration limit) throws InterruptedException;
    }

    /**
     * Waits on behalf of the caller; false if the limit expires first. Throws {@link CallRefusal} if too many
     * calls wait, or once the caller has hung up. So a call must have made its changes before.
     */
    public boolean await(Awaited awaited, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        if (awaited.comesWithin(Duration.ZERO)) {
            return true;
        }
        if (limit.isPositive() && !request.patience().takesWaitingPlace()) {
            throw cutShort("too many calls are waiting");
        }
        for (var left = limit; left.isPositive(); left = Duration.ofNanos(deadline - System.nanoTime())) {
            if (awaited.comesWithin(left.compareTo(LOOK) < 0 ? left : LOOK)) {
                return true;
            }
            if (request.patience().hasHungUp()) {
                throw cutShort("the caller has hung up");
            }
        }
        return false;
    }

    private CallRefusal cutShort(String why) {
        return request.method().equals("GET")
                ? new CallRefusal(Reply.UNAVAILABLE, "", why + "; try again")
                : new CallRefusal(Reply.UNSURE, "",
                        why + ", so this call waits no longer; what it has changed stands, see crm status");
    }

    /** Parses the body as a JSON object. An empty body counts as an empty object. */
    public JsonAt body(String... known) {
        var bytes = request.body();
        var body = JsonAt.root(bytes.length == 0 ? Json.nothing() : Json.read(bytes));
        body.object();
        return body.only(known);
    }

    /** The caller's idempotency key, or a generated one. */
    public static String key(JsonAt body) {
        var key = body.text("key", "");
        if (key.length() > LONGEST_KEY) {
            throw new CodecException("is longer than " + LONGEST_KEY + " characters", "key");
        }
        return key.isEmpty() ? UUID.randomUUID().toString() : key;
    }

    /** Who makes a change, on which node, and with which program. */
    public Origin origin(NodeName node, JsonAt body) {
        return new Origin(caller.user(), node.value(),
                Printable.line(Limits.shortened(body.text("client", ""), Limits.CLIENT)));
    }

    /** Reads a timeout from the body. */
    public static Duration wait(JsonAt body, String field, Duration otherwise) {
        return body.maybe(field).map(text -> checked(field, text.duration())).orElse(otherwise);
    }

    /** Reads a timeout from the query. */
    public Duration limit(Duration otherwise) {
        return query("limit").map(text -> checked("limit", Durations.parse(text)
                .orElseThrow(() -> new CodecException("should be a duration such as 30s", "limit"))))
                .orElse(otherwise);
    }

    private static Duration checked(String field, Duration limit) {
        if (limit.compareTo(LONGEST_WAIT) > 0 || limit.isNegative()) {
            throw new CodecException("is at most " + Durations.text(LONGEST_WAIT), field);
        }
        return limit;
    }

    public Optional<String> query(String name) {
        return queries(name).stream().findFirst();
    }

    public List<String> queries(String name) {
        return request.query().getOrDefault(name, List.of());
    }

    /** Refuses unknown query parameters. */
    public void onlyQuery(String... known) {
        for (var name : request.query().keySet()) {
            if (!List.of(known).contains(name)) {
                throw new CodecException("there is no such query parameter"
                        + Suggestion.hint(name, List.of(known)), "query " + name);
            }
        }
    }
}
