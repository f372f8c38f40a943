package org.quorate.crmsh.commands.configure;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.Cib;
import org.quorate.codec.SimulationText;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.simulate.SimulateArguments;
import org.quorate.crmsh.simulate.SimulateOptions;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.drawing.PlanGraph;
import org.quorate.language.Token;
import org.quorate.model.validation.Validation;
import org.quorate.policy.Plan;
import org.quorate.policy.play.WhatIf;

/** The status that {@code configure ptest} simulates with, and that {@code cibstatus} loads and edits. */
final class SimulatedStatus {

    static final String USAGE = "[nograph] [v...] [scores] [actions] [utilization]";
    static final String LIVE = "live";
    static final String SHADOW = "shadow:";

    private final Session session;
    private final Staging staging;
    private final ShadowCibs shadows;
    private final List<String> changes = new ArrayList<>();
    /** The changes of a live status, as long as the daemon can suppose them all. */
    private Optional<List<WhatIf>> supposed = Optional.of(List.of());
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

    private Sourced current() {
        return otherThanLive().orElseGet(() -> new Sourced(LIVE, read(LIVE)));
    }

    /** A shadow CIB uses its own status if it has one, or if no daemon runs here. */
    private Optional<Sourced> otherThanLive() {
        return held.or(() -> session.shadow().map(name -> new Sourced(SHADOW + name, read(SHADOW + name)))
                .filter(own -> !own.cib().nodeStates().isEmpty() || session.api().onCluster(
                        () -> session.api().tryGet("/v1/status",
                                ShellOptions.LIMIT) instanceof CallResult.Unreachable)));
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
        return otherThanLive().map(Sourced::origin).orElse(LIVE);
    }

    List<String> changes() {
        return List.copyOf(changes);
    }

    void load(String origin) {
        held = Optional.of(new Sourced(origin, read(origin)));
        supposed = Optional.empty();
        changes.clear();
    }

    void forget() {
        held = Optional.empty();
        supposed = Optional.of(List.of());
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

    void suppose(WhatIf change, Cib changed, Arguments command) {
        var all = supposed.map(earlier -> Stream.concat(earlier.stream(), Stream.of(change)).toList());
        change(changed, command);
        supposed = all;
    }

    void change(Cib changed, Arguments command) {
        supposed = Optional.empty();
        held = Optional.of(new Sourced(origin(), changed));
        changes.add(command.line().stream().map(Token::text).collect(Collectors.joining(" ")));
    }

    /** Prints what the cluster would do. The daemon answers for the live status. */
    void run(Arguments arguments) {
        if (supposed.isEmpty() || session.place().cib().isPresent() || !origin().equals(LIVE)) {
            var _ = simulate(arguments);
            return;
        }
        var asked = options(arguments);
        var simulation = new SimulateCommand(session, InstantSource.system()).ask(
                new SimulateOptions(asked.source(), asked.date(), supposed.get(), List.of(), asked.output()),
                Optional.of(staging.now()).filter(_ -> staging.isChanged() || session.isOnFile()));
        printDetails(arguments, simulation.plan(), simulation::capacities);
    }

    /** Simulates on a copy of the status, prints the result, and returns the CIB after it. */
    Cib simulate(Arguments arguments) {
        var options = options(arguments);
        if (held.isPresent()) {
            session.screen().errorLine("note: the status is a copy of " + origin()
                    + (changes.isEmpty() ? "" : ", after: " + String.join("; ", changes)));
        }
        var simulation = new SimulateCommand(session, InstantSource.system()).run(options, LIVE, cib());
        printDetails(arguments, simulation.plan(), () -> SimulationText.capacities(simulation));
        return simulation.cib();
    }

    private static SimulateOptions options(Arguments arguments) {
        Keywords.check(arguments.command().text(),
                arguments.texts().stream().filter(word -> !word.matches("v+")).toList(),
                List.of("nograph", "scores", "actions", "utilization"));
        return SimulateArguments
                .read(arguments.has("scores") ? List.of("--live", "--scores") : List.of("--live"));
    }

    private void printDetails(Arguments arguments, Plan plan, Supplier<List<String>> capacities) {
        if (arguments.has("actions")) {
            session.say("\nActions:");
            PlanGraph.of(plan).boxes().stream().filter(box -> box.kind() == PlanGraph.Kind.ACTION)
                    .forEach(box -> session.say("  " + box.label().replace("\n", " on ")));
        }
        if (arguments.has("utilization")) {
            session.say("\nCapacity left:");
            capacities.get().forEach(line -> session.say("  " + line));
        }
    }
}
