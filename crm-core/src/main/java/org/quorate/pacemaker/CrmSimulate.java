package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.decision.fencing.Unclean;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.decision.rehearsal.RehearsedSimulation;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.policy.Plan;
import org.quorate.policy.Plan.Change;
import org.quorate.policy.play.Simulation;

/** {@code crm_simulate}: what the cluster would do next. Agents wait until that is nothing. */
final class CrmSimulate {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("live-check", "-L")
            .flag("show-scores", "-s")
            .value("xml-file", "-x").flag("xml-pipe", "-p").flag("run", "-R").flag("simulate", "-S")
            .flag("quiet", "-Q").flag("show-utilization", "-U").value("save-output", "-O")
            .value("save-graph", "-G");

    private CrmSimulate() {}

    static ToolStep run(Given given, Files files) {
        var now = files.cluster().now();
        var file = given.has("xml-pipe")
                ? Optional.of(Invocation.INPUT)
                : given.text("xml-file").or(files::cibFile);
        var cib = file.map(files::cib);
        var before = cib.map(read -> Report.of(read, now)).orElseGet(() -> Report.of(files.cluster()));
        var simulation = cib.map(read -> SavedStatus.simulate(read, now, List.of()))
                .orElseGet(() -> rehearsed(files.cluster()));
        var graph = given.text("save-graph").filter(path -> !files.call().files().containsKey(path));
        if (graph.isPresent()) {
            return new ToolStep.WritesFirst(graph.get(), ElementText.indented(graph(simulation.plan())));
        }
        var says = ToolStep.Says.lines(lines(given, before, simulation));
        return given.text("save-output").<ToolStep>map(
                path -> new ToolStep.Writes(path, ElementText.indented(simulation.cib().root()), says))
                .orElse(says);
    }

    /** Nothing is decided without quorum. */
    private static Simulation rehearsed(LocalCluster cluster) {
        var rehearsal = new Rehearsal(cluster.state(), cluster.now(), List.of());
        boolean isQuorate = cluster.quorum() == LocalCluster.Quorum.HELD;
        if (isQuorate) {
            rehearsal.settle();
        }
        var after = LiveCib
                .of(new LocalCluster(rehearsal.state(), cluster.self(), cluster.dc(), cluster.quorum(),
                        Unclean.nodes(rehearsal.state(), cluster.now()), cluster.now()));
        return RehearsedSimulation.of(cluster.state(),
                new RehearsedSimulation.Ending(rehearsal, List.of(), !isQuorate, after));
    }

    private static List<String> lines(Given given, Report before, Simulation simulation) {
        var now = simulation.decided().now();
        var lines = new ArrayList<>(List.of("Current cluster status:"));
        lines.addAll(new ResourceLines(before, MonitorView.RESOURCES).section());
        lines.add("");
        if (given.has("show-scores")) {
            lines.add("Assignment Scores:");
            simulation.decided().primitives()
                    .forEach(primitive -> primitive.allowed().values().forEach(weight -> lines
                            .add("  * " + primitive.id() + " allocation score on " + weight.node().name()
                                    + ": "
                                    + weight.score())));
            lines.add("");
        }
        lines.add("Transition Summary:");
        simulation.plan().changes().forEach(change -> lines.add(line(change)));
        if (given.has("simulate")) {
            lines.addAll(List.of("", "Executing Cluster Transition:"));
            actions(simulation.plan()).forEach(step -> lines.add("  * Resource "
                    + "action: " + step.what().resource() + " "
                    + step.what().task() + " on " + step.what().node()));
            lines.addAll(List.of("", "Revised Cluster Status:"));
            lines.addAll(
                    new ResourceLines(Report.of(simulation.cib(), now), MonitorView.RESOURCES).section());
        }
        return lines;
    }

    private static Stream<Plan.Step> actions(Plan plan) {
        return plan.steps().stream()
                .filter(step -> !step.what().isPseudo() && !step.what().resource().isEmpty());
    }

    /** The actions of resources, without their order. */
    private static Element graph(Plan plan) {
        return Element.of("transition_graph", "transition_id", "0").withChildren(actions(plan).map(step -> {
            var what = step.what();
            var id = Integer.toString(step.id());
            var instance = Optional.ofNullable(step.meta().get(Plan.INSTANCE)).map(number -> ":" + number)
                    .orElse("");
            var action = Element.of("rsc_op", "id", id, "operation", what.task(), "operation_key",
                    what.resource() + "_" + what.task() + "_" + what.intervalMs(), "on_node", what.node())
                    .withChild(Element.of("primitive", "id", what.resource(), "long-id",
                            what.resource() + instance));
            return Element.of("synapse", "id", id).withChild(Element.of("action_set").withChild(action))
                    .withChild(Element.of("inputs"));
        }).toList());
    }

    private static String line(Change change) {
        var places = Stream.of(change.from(), change.to())
                .map(place -> (place.role() + " " + place.node()).strip())
                .filter(place -> !place.isEmpty()).distinct().toList();
        return "  * " + change.verb() + " " + change.resource() + " ( " + String.join(" -> ", places) + " )";
    }
}
