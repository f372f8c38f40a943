package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;
import org.quorate.node.isolation.Chains;

/** A node that loses its lease stops resources in reverse order, however that order is written. */
class ChainsTest {

    private static ResourceSet set(String sequential, String... members) {
        return new ResourceSet("", Stream.of(members).map(ResourceId::new).toList(),
                new TreeMap<>(Map.of("sequential", sequential)));
    }

    private static String stops(ResourceSet... sets) {
        var configuration = Configuration.EMPTY
                .withResources(List.of(primitive("db"), primitive("fs"), primitive("ip"),
                        new Resource.Tag(r("storage"), List.of("fs"), Extras.NONE)))
                .withConstraints(List.of(new Constraint.OrderOfSets(r("o"), Constraint.Kind.MANDATORY,
                        List.of(sets), Constraint.Symmetry.SYMMETRICAL, Extras.NONE)));
        return Chains.backwards(configuration, new TreeSet<>(List.of(r("db"), r("fs"), r("ip")))).toString();
    }

    @Test
    void aSequentialSetIsOneChain() {
        assertThat(stops(set("true", "fs", "db", "ip"))).isEqualTo("[[ip, db, fs]]");
    }

    @Test
    void anUnorderedSetOnlyStopsBeforeTheSetThatItFollows() {
        assertThat(stops(set("false", "fs", "db"))).isEqualTo("[[ip], [fs], [db]]");
        assertThat(stops(set("true", "ip"), set("false", "fs", "db"))).isEqualTo("[[fs, db, ip]]");
    }

    @Test
    void aTagStandsForItsResources() {
        assertThat(stops(set("true", "storage", "db"))).isEqualTo("[[ip], [db, fs]]");
    }
}
