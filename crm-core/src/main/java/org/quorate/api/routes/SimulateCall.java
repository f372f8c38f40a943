package org.quorate.api.routes;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.callers.Masking;
import org.quorate.api.callers.Oversized;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.cib.Cib;
import org.quorate.cib.ElementText;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.JsonAt;
import org.quorate.codec.RehearsalReplies.Simulated;
import org.quorate.codec.SimulationJson;
import org.quorate.codec.SimulationText;
import org.quorate.codec.WhatIfJson;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.decision.rehearsal.RehearsedSimulation;
import org.quorate.decision.rehearsal.Suppositions;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.pacemaker.LiveCib;
import org.quorate.policy.Policy;
import org.quorate.policy.play.Simulation;
import org.quorate.policy.play.WhatIf;
import org.quorate.state.Access.Right;
import org.quorate.state.ClusterState;
import org.quorate.state.Outcome;

/** Answers what-if questions with the scheduler that decides, and changes nothing. */
final class SimulateCall {

    private static final int MOST_CHANGES = 100;

    private final ClusterControl control;
    private final InstantSource clock;
    private final OneAtATime turn = new OneAtATime("simulation");

    SimulateCall(ClusterControl control, InstantSource clock) {
        this.control = control;
        this.clock = clock;
    }

    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "configuration", "suppose", "failures", "date", "scores", "cib");
        return turn.answer(call, () -> reply(simulate(body, call.caller()), body));
    }

    private Simulation simulate(JsonAt body, Caller caller) {
        var changes = body.list("suppose", WhatIfJson::whatIf);
        if (changes.size() > MOST_CHANGES) {
            throw new CallRefusal(Reply.INVALID, "suppose", "takes at most " + MOST_CHANGES + " changes");
        }
        var now = body.maybe("date").map(JsonAt::instant).orElseGet(clock::instant);
        boolean isQuorate = control.view().quorum().isQuorate();
        var before = isQuorate ? control.state() : control.alone().state();
        var rehearsal = new Rehearsal(control.dated(before), now, body.list("failures", WhatIfJson::failure));
        var suppositions = new Suppositions(rehearsal, control.votersAtSetUp());
        body.maybe("configuration").map(ConfigurationJson::configuration).ifPresent(configuration -> {
            var oversized = Oversized.counts(before.configuration(), configuration);
            if (!oversized.isEmpty()) {
                throw new CallRefusal(Reply.INVALID, oversized);
            }
            if (suppositions.edit(
                    new ConfigurationEdit.Replace(configuration)) instanceof Outcome.Refused(var problems)) {
                throw new CallRefusal(Reply.INVALID, problems);
            }
        });
        check(changes, rehearsal);
        var all = new ArrayList<WhatIf>(changes);
        var warnings = new ArrayList<String>();
        if (!isQuorate) {
            all.addFirst(new WhatIf.Quorum(WhatIf.Quorum.State.LOST));
            warnings.add("this node has no quorum, and knows the others only as they last were");
        }
        warnings.addAll(suppositions.play(all));
        return RehearsedSimulation.of(before,
                new RehearsedSimulation.Ending(rehearsal, warnings, suppositions.lacksQuorum(),
                        cib(caller.has(Right.ADMIN) ? rehearsal.state() : Masking.of(rehearsal.state()),
                                rehearsal.now())));
    }

    private Cib cib(ClusterState state, Instant now) {
        return LiveCib.of(LocalClusters.of(control, state, now));
    }

    /** An arbiter is no node of the CIB, but it can come and go. */
    private void check(List<WhatIf> changes, Rehearsal rehearsal) {
        if (changes.isEmpty()) {
            return;
        }
        var cluster = Policy.place(cib(rehearsal.state(), rehearsal.now()), rehearsal.now());
        var voters = rehearsal.state().nodes().keySet().stream().map(NodeName::value).toList();
        var problems = changes.stream().filter(change -> !switch (change) {
            case WhatIf.NodeUp(var node) -> voters.contains(node);
            case WhatIf.NodeDown(var node) -> voters.contains(node);
            case WhatIf.NodeLost(var node) -> voters.contains(node);
            default -> false;
        }).flatMap(change -> change.problem(cluster).stream()).map(why -> new Problem("simulate", why))
                .toList();
        if (!problems.isEmpty()) {
            throw new CallRefusal(Reply.INVALID, problems);
        }
    }

    private static Reply reply(Simulation simulation, JsonAt body) {
        boolean hasScores = body.flag("scores", false);
        return Reply.ok(new Simulated(SimulationText.render(simulation),
                hasScores
                        ? SimulationJson.withScores("live", simulation)
                        : SimulationJson.json("live", simulation),
                hasScores ? Optional.of(SimulationText.scores(simulation)) : Optional.empty(),
                body.flag("cib", false) ? ElementText.indented(simulation.cib().root()) : "",
                SimulationText.capacities(simulation)));
    }
}
