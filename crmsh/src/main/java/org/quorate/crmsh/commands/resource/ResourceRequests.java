package org.quorate.crmsh.commands.resource;

import java.util.List;
import org.quorate.codec.ChangeReplies.RequestEnd;
import org.quorate.codec.ChangeReplies.Requested;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;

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
                    session.options().limit()).as(Requested.class));
        }
    }

    /** @param node empty for the best other node */
    Requested move(String resource, String node) {
        var reply = session.api().postWithin("/v1/resource/move",
                Json.object().put("resource", resource).putUnlessEmpty("to", node),
                session.options().limit()).as(Requested.class);
        report(reply);
        return reply;
    }

    /** Cancels a resource's requests, including the one that keeps it in place after a move. */
    void clear(String resource) {
        if (!session.isOnFile()) {
            session.api().post("/v1/resource/clear", Json.object().put("resource", resource));
        }
    }

    /** Prints the outcome of a request. Refuses if the request failed or timed out. */
    private void report(Requested reply) {
        var what = reply.says().isEmpty()
                ? reply.resource() + ": " + EnumWords.word(reply.ended())
                : String.join("; ", reply.says());
        session.say(switch (reply.ended()) {
            case MOVED, RESTARTED ->
                what + reply.took().map(time -> " (took " + Durations.text(time) + ")").orElse("");
            case UNNECESSARY, ACCEPTED, SETTLED -> what;
            case FAILED -> throw Refusal.because(what);
            case WAITING -> throw Refusal.because("not done after "
                    + Durations.text(session.options().limit()) + ", still in progress: " + what);
        });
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
        var reply = session.api().postWithin("/v1/resource/forget", fields, session.options().limit())
                .as(Requested.class);
        if (reply.ended() == RequestEnd.WAITING) {
            throw Refusal.because("not yet settled after " + Durations.text(session.options().limit()) + ": "
                    + String.join("; ", reply.says()));
        }
        reply.says().forEach(session::say);
    }
}
