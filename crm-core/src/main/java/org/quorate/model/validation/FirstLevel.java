package org.quorate.model.validation;

import java.util.List;
import java.util.Set;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.ColocationOfSets;
import org.quorate.model.Constraint.LocationOfMany;
import org.quorate.model.Constraint.OrderOfSets;
import org.quorate.model.Constraint.Ticket;
import org.quorate.model.Expression;
import org.quorate.model.Extras;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Rule;
import org.quorate.model.options.OptionCatalog;

/**
 * The configurations that nodes of feature level 1 can run: primitives and groups without references, and
 * constraints between two of them.
 */
public final class FirstLevel {

    private static final Set<String> HARMLESS = Set.of("description", "id");
    /** The sections in which an unknown element cannot be ignored. */
    private static final Set<String> EFFECTIVE = Set.of("crm_config", "nodes", "resources", "constraints",
            "fencing-topology", "rsc_defaults", "op_defaults");

    private final Configuration configuration;

    private FirstLevel(Configuration configuration) {
        this.configuration = configuration;
    }

    /** Whether a node of feature level 1 supports the whole configuration. */
    public static boolean isEnoughFor(Configuration configuration) {
        var level = new FirstLevel(configuration);
        return configuration.fencing().isEmpty()
                && configuration.nodes().stream().allMatch(level::does)
                && configuration.resources().stream().allMatch(level::does)
                && configuration.constraints().stream().allMatch(level::does)
                && isWritten(configuration.properties()) && isWritten(configuration.rscDefaults())
                && isWritten(configuration.opDefaults())
                && configuration.extras().elements().stream()
                        .allMatch(kept -> !EFFECTIVE.contains(kept.name()) || kept.children().isEmpty());
    }

    private boolean does(NodeEntry node) {
        return node.type().equals("member") && node.extras().elements().isEmpty()
                && isWritten(List.of(node.attributes())) && isIdle(node.utilization());
    }

    private boolean isIdle(List<NvSet> utilization) {
        return utilization.isEmpty()
                || OptionCatalog.property(configuration, "placement-strategy").equals("default");
    }

    private boolean does(Resource resource) {
        return switch (resource) {
            case Resource.Primitive primitive -> isWritten(primitive.params()) && isWritten(primitive.meta())
                    && primitive.operations().stream().allMatch(FirstLevel::does)
                    && isPlain(primitive.extras()) && isIdle(primitive.utilization());
            case Resource.Group group ->
                isPlain(group.extras()) && isWritten(group.meta()) && isWritten(group.params());
            case Resource.Clone _,Resource.Bundle _,Resource.Derived _ -> false;
            case Resource.Template _,Resource.Tag _ -> true;
        };
    }

    private static boolean does(Operation operation) {
        return isWritten(List.of(operation.params())) && operation.further().isEmpty()
                && operation.meta().isEmpty() && isPlain(operation.extras());
    }

    /** Whether the extras hold only descriptions and ids. */
    private static boolean isPlain(Extras extras) {
        return HARMLESS.containsAll(extras.attributes().keySet())
                && extras.elements().stream().allMatch(element -> element.name().equals("operations")
                        && element.children().isEmpty()
                        && HARMLESS.containsAll(element.attributes().keySet()));
    }

    /** Whether the sets have no references, and their rules test only nodes and dates. */
    private static boolean isWritten(List<NvSet> sets) {
        return sets.stream().allMatch(set -> set.extras().isEmpty()
                && set.rules().stream().allMatch(FirstLevel::does));
    }

    private static boolean does(Rule rule) {
        return rule.extras().isEmpty() && !isUnread(rule.expression());
    }

    static boolean isUnread(Expression expression) {
        return expression instanceof Expression.Unread
                || (expression instanceof Expression.Combined(_, var parts)
                        && parts.stream().anyMatch(FirstLevel::isUnread));
    }

    private boolean does(Constraint constraint) {
        return HARMLESS.containsAll(constraint.extras().attributes().keySet())
                && constraint.extras().elements().isEmpty()
                && constraint.resources().stream().noneMatch(this::standsForOthers)
                && switch (constraint) {
                    case Constraint.Location location ->
                        !(location.preference() instanceof Constraint.Preference.ByRules(var rules))
                                || rules.stream().allMatch(FirstLevel::does);
                    case Constraint.Colocation colocation -> colocation.dependent().role() == Role.STARTED
                            && colocation.primary().role() == Role.STARTED;
                    case Constraint.Order order ->
                        order.first().action() != Constraint.OrderedAction.PROMOTE
                                && order.then().action() != Constraint.OrderedAction.PROMOTE;
                    case LocationOfMany _,ColocationOfSets _,OrderOfSets _,Ticket _ -> false;
                };
    }

    private boolean standsForOthers(ResourceId id) {
        return configuration.resource(id)
                .filter(one -> one instanceof Resource.Tag || one instanceof Resource.Template).isPresent();
    }
}
