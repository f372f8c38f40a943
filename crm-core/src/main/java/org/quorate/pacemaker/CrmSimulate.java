package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import org.quorate.pacemaker.ToolOptions.Given;
import org.quorate.policy.Plan.Change;
import org.quorate.policy.Plan.Place;
import org.quorate.policy.Policy;
import org.quorate.policy.play.AssumedDigests;

/** {@code crm_simulate -Ls}: shows the next transition, for agents that wait until it is empty. */
final class CrmSimulate {

    static final ToolOptions OPTIONS = ToolOptions.common().flag("live-check", "-L").flag("show-scores", "-s")
            .value("xml-file", "-x").flag("xml-pipe", "-p").flag("run", "-R").flag("quiet", "-Q");

    private CrmSimulate() {}

    static ToolStep run(Given given, Files files) {
        var cib = given.has("xml-pipe")
                ? files.cib(Invocation.INPUT)
                : given.text("xml-file").map(files::cib).orElseGet(files::cibOrLive);
        var now = files.cluster().now();
        var lines = new ArrayList<String>();
        lines.add("Current cluster status:");
        lines.addAll(MonitorText.resources(Report.of(cib, now)));
        lines.add("");
        // The live CIB has no digests, so assume that resources run with the current parameters.
        var decided = Policy.read(AssumedDigests.assume(cib, now), now);
        var plan = Policy.decide(decided);
        if (given.has("show-scores")) {
            lines.add("Assignment Scores:");
            decided.primitives().forEach(primitive -> primitive.allowed().values()
                    .forEach(weight -> lines.add("  * " + primitive.id() + " allocation score on "
                            + weight.node().name() + ": " + weight.score())));
            lines.add("");
        }
        lines.add("Transition Summary:");
        lines.addAll(plan.changes().stream().map(CrmSimulate::line).toList());
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(lines), "");
    }

    private static String line(Change change) {
        var places = List.of(change.from(), change.to()).stream().map(CrmSimulate::place)
                .filter(place -> !place.isEmpty()).distinct().toList();
        return "  * " + change.verb() + " " + change.resource() + " ( " + String.join(" -> ", places) + " )";
    }

    private static String place(Place place) {
        return (place.role() + " " + place.node()).strip();
    }
}
