package org.quorate.language;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.agent.AgentMetadata;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;

/**
 * The defaults that crmsh adds to typed commands, but not to files. A bare interval or timeout gets an
 * {@code s}. Old role names become the current ones. Missing operations, intervals and timeouts come from
 * the agent's metadata, except for fence devices.
 */
final class TypedDefaults {

    private static final Set<String> TIMES = Set.of("interval", "timeout");
    private static final List<String> ADDED = List.of("monitor", "start", "stop", "promote", "demote");

    private final AgentKnowledge agents;

    TypedDefaults(AgentKnowledge agents) {
        this.agents = agents;
    }

    Resource.Primitive complete(Resource.Primitive primitive) {
        var operations = new ArrayList<Operation>();
        for (var operation : primitive.operations()) {
            operations.add(normalised(operation));
        }
        if (!primitive.agent().standard().equals("stonith")) {
            agents.metadata(primitive.agent()).ifPresent(metadata -> addAdvertised(operations, metadata));
        }
        return primitive.withOperations(operations);
    }

    private static Operation normalised(Operation operation) {
        var attributes = new TreeMap<String, String>();
        operation.attributes().forEach((name, value) -> attributes.put(name, normalised(name, value)));
        return operation.withAttributes(attributes);
    }

    private static String normalised(String name, String value) {
        if (TIMES.contains(name) && !value.isEmpty() && value.chars().allMatch(Character::isDigit)) {
            return value + "s";
        }
        return name.equals("role") ? Role.parse(value).map(Role::word).orElse(value) : value;
    }

    private static void addAdvertised(List<Operation> operations, AgentMetadata metadata) {
        var given = List.copyOf(operations);
        var actions = new ArrayList<>(metadata.actions());
        actions.sort(Comparator.comparingInt(action -> ADDED.indexOf(action.name())));
        for (var advertised : actions) {
            if (!ADDED.contains(advertised.name()) || advertised.depth() > 0) {
                continue;
            }
            boolean configured = given.stream().anyMatch(op -> op.name().equals(advertised.name()));
            if (configured) {
                operations.replaceAll(op -> op.name().equals(advertised.name())
                        ? filledIn(op, advertised)
                        : op);
            } else {
                var added = filledIn(new Operation(advertised.name(), new TreeMap<>(), NvSet.of(Map.of())),
                        advertised);
                operations.add(Role.parse(advertised.role()).map(role -> added.with("role", role.word()))
                        .orElse(added));
            }
        }
    }

    private static Operation filledIn(Operation operation, AgentMetadata.Action advertised) {
        var timed = advertised.timeout().isPositive()
                ? withDefault(operation, "timeout", Durations.text(advertised.timeout()))
                : operation;
        if (!operation.name().equals("monitor")) {
            return withDefault(timed, "interval", "0s");
        }
        return advertised.interval().isPositive()
                ? withDefault(timed, "interval", Durations.text(advertised.interval()))
                : timed;
    }

    private static Operation withDefault(Operation operation, String name, String value) {
        return operation.attributes().containsKey(name) ? operation : operation.with(name, value);
    }

    /**
     * Makes a clone of a primitive interleaved, and promotable if its agent can promote. Explicit settings
     * take precedence.
     */
    Resource completeClone(Resource.Clone clone, Configuration configuration) {
        var primitive = configuration.primitive(clone.member());
        if (primitive.isEmpty() || clone.form() == Resource.Clone.Form.MS) {
            return clone;
        }
        boolean promotes = agents.metadata(primitive.get().agent()).stream()
                .flatMap(metadata -> metadata.actions().stream()).map(AgentMetadata.Action::name).toList()
                .containsAll(List.of("promote", "demote"));
        return enabled(promotes ? enabled(clone, "promotable") : clone, "interleave");
    }

    private static Resource enabled(Resource clone, String name) {
        var meta = new ArrayList<>(clone.meta());
        if (meta.stream().anyMatch(set -> set.values().containsKey(name) || set.reference().isPresent())) {
            return clone;
        }
        if (meta.isEmpty() || !meta.getFirst().rules().isEmpty()) {
            meta.addFirst(NvSet.of(Map.of()));
        }
        meta.set(0, meta.getFirst().with(name, "true"));
        return clone.withMeta(meta);
    }
}
