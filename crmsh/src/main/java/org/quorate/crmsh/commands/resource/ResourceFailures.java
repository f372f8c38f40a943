package org.quorate.crmsh.commands.resource;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.display.StatusFailures;
import org.quorate.model.Operation;
import org.quorate.status.Troubles;

/** {@code resource failcount}: shows, sets and resets fail counts. */
final class ResourceFailures {

    private static final long INFINITY = 1_000_000;

    private final Session session;

    ResourceFailures(Session session) {
        this.session = session;
    }

    void failcount(Arguments arguments) {
        var resource = arguments.text(0);
        var verb = arguments.choice(1, "show", "set", "delete");
        var node = arguments.text(2);
        var status = session.clusterStatus();
        KnownNames.node(status, node);
        var failures = new ResourceStates(status).primitives(List.of(resource)).stream()
                .flatMap(each -> each.troubles().failures().stream())
                .filter(failure -> failure.node().equals(node)).toList();
        if (verb.equals("show")) {
            show(arguments, failures.stream().filter(of(arguments.from(3)))
                    .mapToLong(Troubles.Failure::count).sum());
            return;
        }
        long count = verb.equals("set") ? count(arguments.maybe(3).orElse("")) : 0;
        var operation = arguments.from(verb.equals("set") ? 4 : 3);
        if (count == 0 && failures.stream().allMatch(of(operation))) {
            session.api().post("/v1/resource/forget", Json.object().put("what", "cleanup")
                    .put("resources", Json.texts(List.of(resource))).put("nodes", Json.texts(List.of(node))));
        } else {
            session.api().post("/v1/resource/failcount",
                    Json.object().put("resource", resource).put("node", node)
                            .put("operation", operation(operation)).put("count", count));
        }
        session.waitIfAsked();
    }

    private static long count(String text) {
        if (text.matches("(?i)\\+?inf(inity)?")) {
            return INFINITY;
        }
        if (!text.matches("[0-9]{1,18}")) {
            throw Refusal.usage("'" + text + "' is not a fail count, such as 0, 3 or INFINITY");
        }
        return Math.min(Long.parseLong(text), INFINITY);
    }

    /** Parses {@code [OPERATION [INTERVAL]]} into an operation name or key; empty for all operations. */
    private static String operation(List<String> words) {
        return words.size() < 2
                ? String.join("", words)
                : Operation.key(words.getFirst(), ResourceTracing.interval(words.get(1)));
    }

    private static Predicate<Troubles.Failure> of(List<String> words) {
        var prefix = operation(words) + "_";
        return failure -> words.isEmpty() || (failure.operation() + "_").startsWith(prefix);
    }

    private void show(Arguments arguments, long count) {
        if (arguments.wantsJson()) {
            session.say("count", Json.of(Math.min(count, INFINITY)));
        } else {
            session.say("scope=status  name=fail-count-" + arguments.text(0) + " value="
                    + StatusFailures.count(count));
        }
    }
}
