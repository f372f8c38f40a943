package org.quorate.crmsh.commands.configure;

import java.util.List;
import java.util.Optional;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.RehearsalReplies.Simulated;
import org.quorate.codec.SimulationJson;
import org.quorate.codec.WhatIfJson;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.simulate.SimulateOptions;
import org.quorate.crmsh.simulate.SimulateOptions.Format;
import org.quorate.crmsh.simulate.SimulateOptions.Scores;
import org.quorate.model.Configuration;
import org.quorate.model.text.Printable;
import org.quorate.policy.Plan;

/** A simulation that the daemon has made with the scheduler that decides. */
record LiveSimulation(Session session, SimulateOptions options, Simulated reply) {

    /** @param configuration what is supposed to replace the cluster's configuration */
    static LiveSimulation ask(Session session, SimulateOptions options,
            Optional<Configuration> configuration) {
        var request = Json.object().put("suppose", Json.list(options.whatIfs(), WhatIfJson::json))
                .put("failures", Json.list(options.failures(), WhatIfJson::json))
                .put("scores", options.output().scores() == Scores.SHOWN)
                .put("cib", options.output().save().isPresent());
        options.date().ifPresent(date -> request.put("date", date.toString()));
        configuration.ifPresent(one -> request.put("configuration", ConfigurationJson.json(one)));
        return new LiveSimulation(session, options,
                session.api().onCluster(() -> session.api().ask("/v1/simulate", request))
                        .as(Simulated.class));
    }

    /** The steps alone. */
    Plan plan() {
        return new Plan(SimulationJson.steps(JsonAt.root(reply.simulation())), List.of(), List.of());
    }

    String cib() {
        return reply.cib();
    }

    List<String> capacities() {
        return reply.capacities();
    }

    void print() {
        SimulationJson.warnings(JsonAt.root(reply.simulation()))
                .forEach(warning -> session.screen().errorLine("warning: " + Printable.line(warning)));
        if (options.output().format() == Format.JSON) {
            session.say(reply.simulation());
            return;
        }
        reply.lines().forEach(session::say);
        if (options.output().scores() == Scores.SHOWN) {
            session.say("\nScores:");
            reply.scores().orElse(List.of()).forEach(line -> session.say("  " + line));
        }
    }
}
