package org.quorate.crmsh.editing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.Renaming;
import org.quorate.model.validation.Validation;

/** Moves constraints between a group or clone and its members, as crmsh does. */
public final class ConstraintMoves {

    private ConstraintMoves() {}

    /** The constraints that name a member of a new container, changed to name the container. */
    public static List<Constraint> toContainer(Configuration after, Resource container) {
        var targets = new LinkedHashMap<ResourceId, ResourceId>();
        container.members().forEach(member -> targets.put(member, container.id()));
        return moved(after.constraints(), targets, after);
    }

    /** The constraints that name a deleted container, changed to name its first remaining member. */
    public static List<Constraint> toMembers(Configuration before, Configuration after) {
        var targets = new LinkedHashMap<ResourceId, ResourceId>();
        for (var resource : before.resources()) {
            if (after.resource(resource.id()).isEmpty()) {
                var below = resource.members().stream().flatMap(id -> before.resource(id).stream())
                        .flatMap(member -> member.members().stream());
                Stream.concat(resource.members().stream(), below)
                        .filter(id -> after.resource(id).isPresent()).findFirst()
                        .ifPresent(member -> targets.put(resource.id(), member));
            }
        }
        return moved(before.constraints(), targets, after);
    }

    /** Leaves out a constraint that would name one resource twice, or become invalid. */
    private static List<Constraint> moved(List<Constraint> constraints, Map<ResourceId, ResourceId> targets,
            Configuration after) {
        var affected = Configuration.EMPTY.withConstraints(constraints.stream()
                .filter(one -> one.resources().stream().anyMatch(targets::containsKey)).toList());
        for (var target : targets.entrySet()) {
            affected = Renaming.of(affected, target.getKey(), target.getValue());
        }
        var known = Validation.problems(after.withConstraints(List.of()));
        return affected.constraints().stream()
                .filter(one -> Set.copyOf(one.resources()).size() == one.resources().size())
                .filter(one -> known.containsAll(Validation.problems(after.withConstraints(List.of(one)))))
                .toList();
    }
}
