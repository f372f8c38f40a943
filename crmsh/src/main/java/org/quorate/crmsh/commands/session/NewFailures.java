package org.quorate.crmsh.commands.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.display.StatusFailures;
import org.quorate.model.Problem;
import org.quorate.status.ClusterStatus;
import org.quorate.status.ResourceLine;
import org.quorate.status.Troubles;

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
        for (var resource : session.status(LIMIT).map(ClusterStatus::resources).orElse(List.of())) {
            resource.troubles().failures().forEach(failure -> newFailures.before.add(key(resource, failure)));
        }
        return newFailures;
    }

    private static String key(ResourceLine resource, Troubles.Failure failure) {
        return resource.id() + " " + failure.node() + " " + failure.operation() + " "
                + failure.last().map(Troubles.Last::at);
    }

    /** Each resource that should run but is stopped or unhealthy because of a new failure. */
    List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        for (var resource : session.status().resources()) {
            var failed = resource.troubles().failures().stream()
                    .filter(failure -> !before.contains(key(resource, failure))).map(StatusFailures::failed)
                    .toList();
            if (!failed.isEmpty() && !resource.isSound()) {
                problems.add(new Problem(resource.id(),
                        String.join("; ", failed) + "; see crm resource why " + resource.id()));
            }
        }
        return problems;
    }
}
