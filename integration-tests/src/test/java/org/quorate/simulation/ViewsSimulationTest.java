package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.control.AgentXml;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.LocalView;
import org.quorate.api.status.StatusMaking;
import org.quorate.cib.Element;
import org.quorate.decision.fencing.Unclean;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.pacemaker.Invocation;
import org.quorate.pacemaker.LocalCluster;
import org.quorate.pacemaker.Surroundings;
import org.quorate.pacemaker.ToolStep;
import org.quorate.pacemaker.Tools;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.World;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.work.Reason;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.ResourceLine;

/** {@code crm_mon} reads a CIB, and the shell the typed status. On every state they say the same. */
class ViewsSimulationTest {

    private static final int SEEDS = Integer.getInteger("views", 8);
    private static final NodeName SELF = new NodeName("n1");

    /** An agreed state, as a node with quorum tells it. Reasons are left out. */
    private record Told(ClusterState state, Instant at) implements ClusterView {

        @Override
        public LocalView view() {
            return new LocalView("test", SELF, "", 0,
                    new LocalView.Quorum(Duration.ofSeconds(1), new TreeSet<>(List.of(SELF))),
                    new Leadership.Leads(1),
                    new MembershipView(new TreeMap<>(), new TreeMap<>(), Duration.ZERO, true), Path.of(""));
        }

        @Override
        public List<String> notes() {
            return List.of();
        }

        @Override
        public DecisionView decision(ClusterState decided) {
            return DecisionView.idle(0, new TreeMap<>());
        }

        @Override
        public String words(Reason reason) {
            return reason.toString();
        }

        @Override
        public List<String> explain(ResourceId resource, Collection<NodeName> nodes) {
            return List.of();
        }
    }

    private static final class ViewsAgree implements Invariant {

        private int places;

        @Override
        public void agreed(World world, Invariant.Agreed entry) {
            var now = entry.command().at();
            var status = StatusMaking.of(new Told(entry.after(), now), now);
            var shown = monitor(entry.after(), now);
            var told = places(status);
            var monitored = places(shown);
            // Like Pacemaker, crm_mon shows a resource where it is starting.
            status.primitives().stream().filter(resource -> !resource.pending().isEmpty())
                    .forEach(resource -> Stream.of(told, monitored).forEach(
                            all -> all.removeIf(place -> place.startsWith(unnumbered(resource.id()) + " "))));
            places += told.size();
            require(told.equals(monitored), () -> "after entry " + entry.index() + " the status has " + told
                    + ", and "
                    + "crm_mon " + monitored);
            var up = status.nodes().stream().filter(node -> !node.isArbiter()
                    && (node.isMember() || node.is(NodeStatus.Presence.RESTARTING)))
                    .map(NodeLine::name).toList();
            var online = shown.child("nodes").stream().flatMap(nodes -> nodes.children().stream())
                    .filter(node -> node.attribute("online", "").equals("true"))
                    .map(node -> node.attribute("name", "")).toList();
            require(up.isEmpty() || shown.tree().anyMatch(node -> node.attribute("is_dc", "").equals("true")),
                    () -> "crm_mon shows no DC while the arbiter leads");
            require(up.equals(online), () -> "the status has the nodes " + up + ", and crm_mon " + online);
        }
    }

    private static Element monitor(ClusterState state, Instant now) {
        var cluster = new LocalCluster(state, SELF, "a1", LocalCluster.Quorum.HELD,
                Unclean.nodes(state, now), now);
        var call = new Invocation("crm_mon", List.of("-X"), new TreeMap<>(), new TreeMap<>());
        var says = (ToolStep.Says) Tools.run(call, cluster,
                Surroundings.none(ZoneOffset.UTC, new AgentXml()));
        return new AgentXml().read(says.out());
    }

    private static Set<String> places(ClusterStatus status) {
        var places = new TreeSet<String>();
        status.primitives().forEach(resource -> resource.running().forEach(place -> places.add(place(
                resource.id(), place.node(), hasFailed(status, resource, place), place.role().word()))));
        return places;
    }

    /** crm_mon has one flag for all copies of a primitive that is no clone. */
    private static boolean hasFailed(ClusterStatus status, ResourceLine resource, ResourceLine.Place place) {
        var isCloned = Stream.iterate(status.resource(resource.container()), Optional::isPresent,
                outer -> status.resource(outer.orElseThrow().container()))
                .anyMatch(outer -> outer.orElseThrow().shape() instanceof ResourceLine.Clone);
        return isCloned ? place.health() != ResourceLine.Health.SOUND : resource.isFailing();
    }

    private static Set<String> places(Element shown) {
        var places = new TreeSet<String>();
        shown.child("resources").stream().flatMap(Element::tree).filter(element -> element.is("resource"))
                .forEach(resource -> resource.children("node").forEach(node -> places.add(place(resource.id(),
                        node.attribute("name", ""),
                        Stream.of("failed", "failure_ignored")
                                .anyMatch(flag -> resource.attribute(flag, "").equals("true")),
                        resource.attribute("role", "")))));
        return places;
    }

    private static String place(String id, String node, boolean hasFailed, String role) {
        return unnumbered(id) + " " + node
                + (hasFailed ? " failed" : role.equals("Promoted") ? " promoted" : "");
    }

    private static String unnumbered(String id) {
        return id.replaceFirst(":\\d+$", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "2+1"})
    void crmMonShowsWhatTheStatusShows(String shape) {
        var invariant = new ViewsAgree();
        var broken = new ArrayList<String>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            var scenario = Scenario.draw(seed, ClusterShape.of(shape).orElseThrow());
            var violation = ScenarioRunner.run(scenario, new Seams(), List.of(invariant), Trace.Reader.NOBODY)
                    .violation();
            if (violation.isPresent()) {
                broken.add("seed " + seed + ": " + violation.get().getMessage());
            }
        }

        assertThat(broken).isEmpty();
        assertThat(invariant.places).isGreaterThan(SEEDS);
    }
}
