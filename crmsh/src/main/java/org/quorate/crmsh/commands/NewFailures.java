package org.quorate.crmsh.commands;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.CallResult;
import org.quorate.model.Problem;

/** Finds failures since a command began that were not recovered elsewhere. Used by commands that wait. */
final class NewFailures {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final Session session;
    private final Set<String> before = new HashSet<>();

    private NewFailures(Session session) {
        this.session = session;
    }

    /** Records the failures that exist before the command runs; none if the daemon does not answer. */
    static NewFailures beginning(Session session) {
        var newFailures = new NewFailures(session);
        if (session.api().tryGet("/v1/status", LIMIT) instanceof CallResult.Done(var status)) {
            for (var resource : status.list("resources", one -> one)) {
                resource.list("failed", one -> one)
                        .forEach(failure -> newFailures.before.add(key(resource, failure)));
            }
        }
        return newFailures;
    }

    private static String key(JsonAt resource, JsonAt failure) {
        return resource.text("primitive", "") + " " + failure.text("node") + " "
                + failure.text("operation", "")
                + " " + failure.text("at", "");
    }

    /** Each resource that should run but is stopped or unhealthy because of a new failure. */
    List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        for (var resource : session.get("/v1/status").list("resources", one -> one)) {
            var failed = resource.list("failed", one -> one).stream()
                    .filter(failure -> !before.contains(key(resource, failure))).map(StatusFailures::failed)
                    .toList();
            if (!failed.isEmpty() && !isSound(resource)) {
                problems.add(new Problem(resource.text("primitive", ""),
                        String.join("; ", failed) + "; see crm resource why "
                                + resource.text("primitive", "")));
            }
        }
        return problems;
    }

    static boolean isSound(JsonAt resource) {
        List<JsonAt> running = resource.list("running", place -> place);
        return running.isEmpty()
                ? resource.text("targetRole", "Started").equals("Stopped")
                : running.stream().noneMatch(
                        place -> place.flag("failing", false) || place.flag("stopFailed", false));
    }
}
