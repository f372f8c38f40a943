package org.quorate.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.ColocationOfSets;
import org.quorate.model.Constraint.Kind;
import org.quorate.model.Constraint.OrderOfSets;
import org.quorate.model.Constraint.Symmetry;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Clone;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;

class RoleChecksTest {

    private static final Configuration DISKS = Configuration.EMPTY.withResources(List.of(primitive("disk"),
            new Clone(id("disks"), id("disk"), Clone.Form.CLONE, List.of(),
                    List.of(NvSet.of(Map.of("promotable", "true"))), Extras.NONE),
            primitive("files"), primitive("database")));

    private static ResourceId id(String value) {
        return new ResourceId(value);
    }

    private static Primitive primitive(String id) {
        return new Primitive(id(id), AgentName.ocf("quorate", "Dummy"), List.of(), List.of(), List.of());
    }

    private static ResourceSet set(String option, String value, String... members) {
        return new ResourceSet("", Arrays.stream(members).map(ResourceId::new).toList(),
                new TreeMap<>(Map.of(option, value)));
    }

    private static List<String> problems(Constraint constraint) {
        return RoleChecks.problems(DISKS.withConstraints(List.of(constraint))).stream()
                .map(Problem::toString).toList();
    }

    @Test
    void reportsAPromotedSetWithoutPromotableMembers() {
        var together = new ColocationOfSets(id("c"), Score.INFINITY,
                List.of(set("role", "Started", "database"), set("role", "Promoted", "files")), Extras.NONE);
        var after = new OrderOfSets(id("o"), Kind.MANDATORY,
                List.of(set("action", "promote", "files", "database")), Symmetry.SYMMETRICAL, Extras.NONE);

        assertThat(problems(together)).singleElement().asString()
                .startsWith("colocation c: 'files' is never promoted: only instances of a promotable clone");
        assertThat(problems(after)).singleElement().asString()
                .startsWith("order o: 'files' is never promoted");
    }

    @Test
    void onePromotableMemberIsEnough() {
        var together = new ColocationOfSets(id("c"), Score.INFINITY,
                List.of(set("role", "Promoted", "files", "disks")), Extras.NONE);

        assertThat(problems(together)).isEmpty();
    }
}
