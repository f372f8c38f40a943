package org.quorate.crmsh.commands;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.Operation;

/** {@code resource failcount}. A count can be read and reset; only real failures raise it. */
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
        Known.node(status, node);
        var failures = new ResourceStates(status).primitives(List.of(resource)).stream()
                .flatMap(each -> each.list("failed", failure -> failure).stream())
                .filter(failure -> failure.text("node").equals(node)).toList();
        if (verb.equals("show")) {
            show(arguments, failures.stream().filter(of(arguments.from(3)))
                    .mapToLong(each -> each.whole("count", 0)).sum());
            return;
        }
        if (verb.equals("set") && !arguments.maybe(3)
                .orElseThrow(() -> Refusal.usage("failcount: the value is missing")).equals("0")) {
            throw Refusal.because("failures are counted, not set, except to 0; to keep " + resource + " from "
                    + node + " type: crm resource ban " + resource + " " + node);
        }
        if (!failures.stream().allMatch(of(arguments.from(verb.equals("set") ? 4 : 3)))) {
            throw Refusal.because("other operations of " + resource + " have failed on " + node
                    + ", and all counts are reset together; leave out the operation");
        }
        session.post("/v1/resource/forget", Json.object().put("what", "cleanup")
                .put("resources", Json.texts(List.of(resource))).put("nodes", Json.texts(List.of(node))));
        session.waitIfAsked();
    }

    /** Selects failures by {@code [OPERATION [INTERVAL]]}. */
    private static Predicate<JsonAt> of(List<String> words) {
        if (words.size() < 2) {
            return failure -> words.isEmpty()
                    || failure.text("operation", "").startsWith(words.getFirst() + "_");
        }
        var key = Operation.key(words.getFirst(), ResourceTracing.interval(words.get(1)));
        return failure -> failure.text("operation", "").equals(key);
    }

    private void show(Arguments arguments, long count) {
        if (arguments.wantsJson()) {
            session.say("count", Json.of(Math.min(count, INFINITY)));
        } else {
            session.say("scope=status  name=fail-count-" + arguments.text(0) + " value=" + text(count));
        }
    }

    static String text(long count) {
        return count >= INFINITY ? "INFINITY" : Long.toString(count);
    }
}
