package org.quorate.crmsh.commands.resource;

import java.util.ArrayList;
import java.util.List;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.text.Durations;

/** One-off requests to the running cluster: move, restart, cleanup and refresh. Each waits for its result. */
final class ResourceRequests {

    private final Session session;

    ResourceRequests(Session session) {
        this.session = session;
    }

    void restart(Arguments arguments) {
        var configuration = Workspace.read(session).configuration();
        for (var resource : KnownNames.resources(configuration, arguments.texts())) {
            report(session.api().postWithin("/v1/resource/restart",
                    Json.object().put("resource", resource.value()),
                    session.options().limit()), "restarted");
        }
    }

    /** @param node empty for the best other node */
    JsonAt move(String resource, String node) {
        var reply = session.api().postWithin("/v1/resource/move",
                Json.object().put("resource", resource).putUnlessEmpty("to", node),
                session.options().limit());
        report(reply, "moved");
        return reply;
    }

    /** Cancels a resource's requests, including the one that keeps it in place after a move. */
    void clear(String resource) {
        if (!session.isOnFile()) {
            session.api().post("/v1/resource/clear", Json.object().put("resource", resource));
        }
    }

    /** Prints the outcome of a request. Refuses if the request failed or timed out. */
    private void report(JsonAt reply, String success) {
        var ended = reply.text("ended");
        var says = reply.list("says", JsonAt::text);
        var what = says.isEmpty() ? reply.text("resource", "") + ": " + ended : String.join("; ", says);
        if (ended.equals(success) || ended.equals("unnecessary")) {
            var times = new ArrayList<String>();
            reply.maybe("interruption").map(JsonAt::text)
                    .ifPresent(time -> times.add("interrupted for " + time));
            reply.maybe("took").map(JsonAt::text).ifPresent(time -> times.add("took " + time));
            session.say(what + (times.isEmpty() || ended.equals("unnecessary")
                    ? ""
                    : " (" + String.join(", ", times) + ")"));
            return;
        }
        throw Refusal.because(ended.equals("waiting")
                ? "not done after " + Durations.text(session.options().limit()) + ", still in progress: "
                        + what
                : what);
    }

    /** crmsh's {@code force} limits the command to the named resource, as is always the case here. */
    void forget(Arguments typed, String what) {
        var arguments = typed.without("force");
        if (arguments.size() > 2) {
            throw Refusal.usage(what + ": expected force, got '" + arguments.text(2) + "'");
        }
        var fields = Json.object().put("what", what);
        arguments.maybe(0).ifPresent(resource -> fields.put("resources", Json.texts(List.of(resource))));
        arguments.maybe(1).ifPresent(node -> fields.put("nodes", Json.texts(List.of(node))));
        var reply = session.api().postWithin("/v1/resource/forget", fields, session.options().limit());
        if (reply.text("ended", "").equals("waiting")) {
            throw Refusal.because("not yet settled after " + Durations.text(session.options().limit()) + ": "
                    + String.join("; ", reply.list("says", JsonAt::text)));
        }
        reply.list("says", JsonAt::text).forEach(session::say);
    }
}
