package org.quorate.model.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.model.Configuration;
import org.quorate.model.OperationTimes;
import org.quorate.model.OptionKind;
import org.quorate.model.Problem;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;

/**
 * Finds options that have no effect in a running cluster. A newly set option is reported; one that is already
 * set is accepted.
 */
public final class IdleOptions {

    private record Idle(Predicate<String> asks, String why) {}

    private static final Map<String, Idle> PROPERTIES = Map.of("enable-startup-probes",
            new Idle(IdleOptions::isFalse, "every node that joins is probed, for safety"),
            "fencing-reaction",
            new Idle("panic"::equalsIgnoreCase, "a node that is fenced stops its resources"),
            "transition-delay", new Idle(IdleOptions::isLong, "the cluster acts on a change at once"),
            "node-pending-timeout",
            new Idle(IdleOptions::isLong, "a node that does not join is not fenced for that"));

    private static final Map<String, Idle> ENDING = Map.of(OperationTimes.DELAY,
            new Idle(IdleOptions::isLong, "a stop or a demotion begins at once, for safety"));
    private static final Map<String, Idle> NOT_RECURRING = Map.of("interval",
            new Idle(IdleOptions::isLong,
                    "only monitors recur; for a deeper check use a monitor with OCF_CHECK_LEVEL"));
    /** These actions run once regardless of their interval, as in Pacemaker. */
    private static final Set<String> STANDARD = Set.of("start", "stop", "promote", "demote", "notify",
            "reload",
            "reload-agent", "migrate_to", "migrate_from", "monitor");
    private static final Map<String, Idle> OPERATION = Map.of(OperationTimes.ORIGIN,
            new Idle(value -> !value.isEmpty() && OperationTimes.parseOrigin(value).isEmpty(),
                    "it takes a time such as 02:00 or 2030-01-06T02:00+01:00"),
            "role", new Idle(value -> value.toLowerCase(Locale.ROOT).equals("stopped"),
                    "none is needed: each node probes the resources that it does not run every few minutes"));

    private final List<Problem> problems = new ArrayList<>();

    private IdleOptions() {}

    public static List<Problem> of(Configuration configuration) {
        var idle = new IdleOptions();
        configuration.properties().forEach(set -> idle.check("property", PROPERTIES, set.values()));
        configuration.opDefaults().forEach(set -> idle.check("op_defaults", OPERATION, set.values()));
        for (var primitive : configuration.primitives()) {
            for (var operation : primitive.operations()) {
                var path = "primitive " + primitive.id() + " op " + operation.name();
                idle.check(path, OPERATION, operation.attributes());
                if (operation.name().equals("stop") || operation.name().equals("demote")) {
                    idle.check(path, ENDING, operation.attributes());
                } else if (!STANDARD.contains(operation.name())) {
                    idle.check(path, NOT_RECURRING, operation.attributes());
                }
            }
        }
        return List.copyOf(idle.problems);
    }

    private static boolean isFalse(String value) {
        return !OptionKind.isTrue(value);
    }

    private static boolean isLong(String value) {
        return Durations.parse(value).filter(time -> time.isPositive()).isPresent();
    }

    private void check(String path, Map<String, Idle> options, Map<String, String> values) {
        values.forEach((name, value) -> {
            var idle = options.get(OptionCatalog.PROPERTIES.canonical(name));
            if (idle != null && idle.asks().test(value)) {
                problems.add(new Problem(path + " " + name,
                        "a running cluster ignores " + name + "=" + value + ": " + idle.why()));
            }
        });
    }
}
