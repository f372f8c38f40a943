package org.quorate.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Container;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;
import org.quorate.model.Role;
import org.quorate.model.Score;

class LiveLimitsTest {

    private static ResourceId id(String text) {
        return new ResourceId(text);
    }

    private static Resource.Primitive primitive(String name) {
        return new Resource.Primitive(id(name), new AgentName("ocf", "quorate", "Dummy"), List.of(),
                List.of(),
                List.of());
    }

    private static Configuration of(List<Resource> resources, List<Constraint> constraints) {
        return new Configuration(List.of(), resources, constraints, List.of(), List.of(), List.of());
    }

    private static List<String> paths(Configuration configuration) {
        return LiveLimits.problems(configuration).stream().map(Problem::path).toList();
    }

    private static List<String> withFall(String action, String interval, String fall) {
        var operation = new Operation(action, new TreeMap<>(Map.of("interval", interval)),
                NvSet.of(Map.of("fall", fall)));
        return LiveLimits.problems(of(List.of(primitive("a").withOperations(List.of(operation))), List.of()))
                .stream().map(Problem::message).toList();
    }

    @Test
    void fallIsANumberOnARecurringMonitor() {
        assertThat(withFall("monitor", "5s", "1000")).isEmpty();
        for (var bad : List.of("0", "-1", "1001", "2.5", "three", "", "99999999999")) {
            assertThat(withFall("monitor", "5s", bad))
                    .containsExactly("'" + bad + "' is not a number of failures in a row, from 1 to 1000");
        }
        assertThat(withFall("start", "0", "2")).singleElement().asString().startsWith("only a monitor");
        assertThat(withFall("monitor", "0", "2")).hasSize(1);
    }

    @Test
    void acceptsSupportedFeatures() {
        var described = new Resource.Primitive(id("b"), primitive("b").agent(), List.of(), List.of(),
                List.of(), List.of(NvSet.of(Map.of("cpu", "2"))), Extras.NONE.with("description", "x"));
        var configuration = of(List.of(primitive("a"), described,
                new Resource.Group(id("g"), List.of(id("a"), id("b")), List.of(), List.of()),
                new Resource.Tag(id("t"), List.of("a"), Extras.NONE),
                new Resource.Template(primitive("template"))),
                List.of(new Constraint.Location(id("l"), id("g"),
                        new Constraint.Preference.OfNode(new NodeName("n1"), Score.INFINITY))));

        assertThat(LiveLimits.problems(configuration)).isEmpty();
    }

    @Test
    void reportsEachUnsupportedObjectOnce() {
        var set = new ResourceSet("", List.of(id("a"), id("b")), new TreeMap<>());
        var role = new Constraint.ResourceRole(id("a"), Role.STARTED);
        var configuration = of(List.of(primitive("a"), primitive("b"),
                new Resource.Clone(id("c"), id("a"), Resource.Clone.Form.CLONE, List.of(), List.of(),
                        Extras.NONE),
                new Resource.Bundle(id("bundle"), new Container("docker", new TreeMap<>(), new TreeMap<>(),
                        List.of(), List.of()), List.of(), List.of(), Extras.NONE),
                Resource.Derived.of(id("template"), primitive("d")),
                new Resource.Tag(id("t"), List.of("a"), Extras.NONE)),
                List.of(new Constraint.ColocationOfSets(id("cs"), Score.INFINITY, List.of(set), Extras.NONE),
                        new Constraint.Ticket(id("k"), "T", new Constraint.Subject.One(role), "fence",
                                Extras.NONE),
                        new Constraint.Location(id("by-tag"), id("t"),
                                new Constraint.Preference.OfNode(new NodeName("n1"), Score.INFINITY)),
                        new Constraint.Location(id("promoted"), id("a"),
                                new Constraint.Preference.OfNode(new NodeName("n1"), Score.INFINITY),
                                Extras.NONE.with("role", "Promoted"))));

        assertThat(paths(configuration)).containsExactly("bundle bundle");
        assertThat(LiveLimits.problems(configuration)).extracting(Problem::message)
                .allMatch(message -> message.contains("it can be simulated only"));
    }

    @Test
    void refusesClonesWithSeveralInstancesOnANode() {
        var several = new Resource.Clone(id("c"), id("a"), Resource.Clone.Form.CLONE, List.of(),
                List.of(NvSet.of(Map.of("clone-node-max", "2"))), Extras.NONE);
        var unique = new Resource.Clone(id("c"), id("a"), Resource.Clone.Form.CLONE, List.of(),
                List.of(NvSet.of(Map.of("globally-unique", "true"))), Extras.NONE);

        assertThat(paths(of(List.of(primitive("a"), several), List.of()))).containsExactly("clone c");
        assertThat(paths(of(List.of(primitive("a"), unique), List.of()))).containsExactly("clone c");
    }

    @Test
    void warnsOfSectionsWithoutEffect() {
        var odd = Configuration.EMPTY.withExtras(Extras.NONE.with(OpaqueElement.of("oddities")));
        var unread = Configuration.EMPTY.withExtras(Extras.NONE.with(
                OpaqueElement.of("resources").withChildren(List.of(OpaqueElement.of("odd", "id", "x")))));

        assertThat(LiveLimits.warnings(odd)).extracting(Problem::path).containsExactly("xml oddities");
        assertThat(paths(odd)).isEmpty();
        assertThat(paths(unread)).containsExactly("xml odd");
    }
}
