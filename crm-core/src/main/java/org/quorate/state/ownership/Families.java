package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;

/** The primitives that must run together, by a group or a mandatory colocation. They share their terms. */
public final class Families {

    private final Configuration configuration;
    private final Map<ResourceId, List<ResourceId>> byMember = new HashMap<>();

    public Families(Configuration configuration) {
        this.configuration = configuration;
        configuration.resources().stream().filter(Resource.Group.class::isInstance)
                .forEach(group -> unite(List.of(group.id())));
        configuration.constraints().stream().filter(Families::keepsTogether)
                .forEach(colocation -> unite(colocation.resources()));
    }

    private static boolean keepsTogether(Constraint constraint) {
        return (constraint instanceof Constraint.Colocation two && two.score().equals(Score.INFINITY))
                || (constraint instanceof Constraint.ColocationOfSets sets
                        && sets.score().equals(Score.INFINITY));
    }

    private void unite(List<ResourceId> named) {
        var _ = named.stream().flatMap(id -> configuration.primitivesNamedBy(id).stream())
                .reduce(this::unite);
    }

    /** The smaller family joins the larger, so that a long chain takes linear time. */
    private ResourceId unite(ResourceId one, ResourceId other) {
        var first = of(one);
        var second = of(other);
        if (!first.getFirst().equals(second.getFirst())) {
            var larger = first.size() < second.size() ? second : first;
            var smaller = first.size() < second.size() ? first : second;
            smaller.forEach(member -> byMember.put(member, larger));
            larger.addAll(smaller);
        }
        return one;
    }

    /** The family of a primitive, with itself. All its members get the same list. */
    public List<ResourceId> of(ResourceId primitive) {
        return byMember.computeIfAbsent(primitive, alone -> new ArrayList<>(List.of(alone)));
    }
}
