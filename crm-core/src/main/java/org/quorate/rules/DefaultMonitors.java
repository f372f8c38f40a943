package org.quorate.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Role;

/**
 * The monitors of a resource, or of one of its roles, for which none is configured. Without them a dead
 * service would count as running for ever. One that is configured with {@code enabled=false} is not replaced.
 */
public final class DefaultMonitors {

    private static final int SECONDS = 10;

    private DefaultMonitors() {}

    public static List<Operation> of(Configuration configuration, Resource.Primitive primitive) {
        if (primitive.isFenceDevice()) {
            return List.of();
        }
        var all = new ArrayList<>(primitive.operations());
        if (all.stream().noneMatch(one -> watches(one, Role.STARTED))) {
            all.add(monitor(all, Map.of()));
        }
        if (configuration.cloneOf(primitive.id()).filter(Resource.Clone::isPromotable).isPresent()
                && all.stream().noneMatch(one -> watches(one, Role.PROMOTED))) {
            all.add(monitor(all, Map.of("role", "Promoted")));
        }
        return List.copyOf(all.subList(primitive.operations().size(), all.size()));
    }

    /** Whether the operator has turned off all monitors for an instance in that role. */
    public static boolean areTurnedOff(Configuration configuration, Resource.Primitive primitive, Role role,
            EffectiveAttributes attributes) {
        return !primitive.isFenceDevice()
                && Stream.concat(primitive.operations().stream(), of(configuration, primitive).stream())
                        .noneMatch(one -> watches(one, role)
                                && one.withAttributes(attributes.attributes(primitive, one)).isEnabled());
    }

    private static boolean watches(Operation operation, Role role) {
        var own = Role.parse(operation.attributes().getOrDefault("role", "Started")).orElse(Role.STARTED);
        return operation.name().equals("monitor") && operation.interval().isPositive() && own != Role.STOPPED
                && (own == Role.PROMOTED) == (role == Role.PROMOTED);
    }

    /** An operation is known by its name and interval, so each needs an interval of its own. */
    private static Operation monitor(List<Operation> others, Map<String, String> role) {
        int seconds = IntStream.rangeClosed(SECONDS, SECONDS + others.size())
                .filter(each -> others.stream()
                        .noneMatch(one -> one.interval().equals(Duration.ofSeconds(each))))
                .findFirst().orElseThrow();
        var attributes = new TreeMap<>(role);
        attributes.put("interval", seconds + "s");
        return new Operation("monitor", attributes, NvSet.of(Map.of()));
    }
}
