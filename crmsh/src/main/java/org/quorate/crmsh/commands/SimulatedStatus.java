package org.quorate.crmsh.commands;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.cib.Cib;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.drawing.PlanGraph;
import org.quorate.crmsh.language.Token;
import org.quorate.crmsh.simulate.SimulateArguments;
import org.quorate.crmsh.simulate.SimulationText;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.model.Validation;

/** The status that {@code configure ptest} simulates with, and that {@code cibstatus} loads and edits. */
final class SimulatedStatus {

    static final String USAGE = "[nograph] [v...] [scores] [actions] [utilization]";
    static final String LIVE = "live";
    static final String SHADOW = "shadow:";

    private final Session session;
    private final Staging staging;
    private final ShadowCibs shadows;
    private final List<String> changes = new ArrayList<>();
    /** The loaded or edited status, which no longer follows the cluster; empty until there is one. */
    private Optional<Sourced> held = Optional.empty();

    private record Sourced(String origin, Cib cib) {}

    SimulatedStatus(Session session, Staging staging, ShadowCibs shadows) {
        this.session = session;
        this.staging = staging;
        this.shadows = shadows;
    }

    ShadowCibs shadows() {
        return shadows;
    }

    /** A shadow CIB uses its own status if it has one, or if no daemon runs here. */
    private Sourced current() {
        return held.or(() -> session.shadow().map(name -> new Sourced(SHADOW + name, read(SHADOW + name)))
                .filter(own -> !own.cib().nodeStates().isEmpty() || session.api().onCluster(
                        () -> session.api().tryGet("/v1/status",
                                ShellOptions.LIMIT) instanceof CallResult.Unreachable)))
                .orElseGet(() -> new Sourced(LIVE, read(LIVE)));
    }

    /** Reads {@code live}, {@code shadow:NAME} or a file. */
    Cib read(String origin) {
        return origin.equals(LIVE)
                ? SimulateCommand.live(session, Instant.now())
                : SimulateCommand.read(file(origin));
    }

    Path file(String origin) {
        try {
            return origin.startsWith(SHADOW)
                    ? shadows.file(origin.substring(SHADOW.length())).filter(Files::exists).orElseThrow(
                            () -> Refusal.because("there is no " + origin + "; see: cib list"))
                    : Path.of(origin);
        } catch (InvalidPathException e) {
            throw Refusal.usage("'" + origin + "' is not a file name: " + e.getReason());
        }
    }

    String origin() {
        return current().origin();
    }

    List<String> changes() {
        return List.copyOf(changes);
    }

    void load(String origin) {
        held = Optional.of(new Sourced(origin, read(origin)));
        changes.clear();
    }

    void forget() {
        held = Optional.empty();
        changes.clear();
    }

    /** The status with the staged configuration. */
    Cib cib() {
        var problems = Validation.problems(staging.now());
        if (staging.isChanged() && !problems.isEmpty()) {
            throw Refusal.of(problems);
        }
        return StatusOverlay.of(current().cib(), staging.now());
    }

    void change(Cib changed, Arguments command) {
        held = Optional.of(new Sourced(origin(), changed));
        changes.add(command.line().stream().map(Token::text).collect(Collectors.joining(" ")));
    }

    /** Prints what the cluster would do, and returns the CIB after that. */
    Cib run(Arguments arguments) {
        Keywords.check(arguments.command().text(),
                arguments.texts().stream().filter(word -> !word.matches("v+")).toList(),
                List.of("nograph", "scores", "actions", "utilization"));
        if (held.isPresent()) {
            session.screen().errorLine("note: the status is a copy of " + origin()
                    + (changes.isEmpty() ? "" : ", after: " + String.join("; ", changes)));
        }
        var simulation = new SimulateCommand(session, InstantSource.system()).run(
                SimulateArguments
                        .read(arguments.has("scores") ? List.of("--live", "--scores") : List.of("--live")),
                LIVE, cib());
        if (arguments.has("actions")) {
            session.say("\nActions:");
            PlanGraph.of(simulation.plan()).boxes().stream()
                    .filter(box -> box.kind() == PlanGraph.Kind.ACTION)
                    .forEach(box -> session.say("  " + box.label().replace("\n", " on ")));
        }
        if (arguments.has("utilization")) {
            session.say("\nCapacity left:");
            SimulationText.capacities(simulation).forEach(line -> session.say("  " + line));
        }
        return simulation.cib();
    }
}
